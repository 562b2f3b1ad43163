// Requests to the node. Pages name the data that they show; this module loads it and keeps it fresh.
import { redraw } from './dom.js';
import { term } from './terms.js';
import { t } from './text.js';

const RETRY_MS = 2000;
const sources = new Map();
/** Last command of this page. For a moment, reads wait for it, because a follower can be behind. */
let written = { until: 0 };

/** Sends a request. Throws an error with the HTTP status, 0 if there is no answer, and with the answer's body. */
export async function request(path, { method, body, signal = AbortSignal.timeout(60000) } = {}) {
  const headers = {};
  if (sessionStorage.accessKey) headers.Authorization = `Bearer ${sessionStorage.accessKey}`;
  if (body) headers['Content-Type'] = 'application/json';
  let response, answer;
  try {
    response = await fetch(path, { method, headers, signal, cache: 'no-store', body: JSON.stringify(body) });
    answer = await (response.headers.get('Content-Type')?.includes('json') ? response.json() : response.text());
  } catch {
    throw Object.assign(new Error(t('The node does not answer.')), { status: 0 });
  }
  if (response.ok) return answer;
  const message = answer.detail ?? answer.reason ?? answer.result ?? `HTTP ${response.status}`;
  throw Object.assign(new Error(message), { status: response.status, answer });
}

/** Reads from the ledger; null = not found. Leaves out empty parameters. */
export async function read(path, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
  if (performance.now() < written.until) query.set('min_sequence', written.sequence);
  try {
    return await request(`${path}?${query}`);
  } catch (error) {
    if (error.status === 404) return null;
    throw error;
  }
}

export const declined = answer => Object.assign(new Error(term(answer.result)), { status: 200, decline: answer });

/** Returns an answer of the ledger, or throws its decline. */
export function accepted(answer) {
  if (['ok', 'exists'].includes(answer.result)) return answer;
  throw declined(answer);
}

/** Sends a command, or a chain as an array. Returns the last answer, or throws the decline that has failed the chain. */
export async function command(body) {
  const answers = [await request('/v1/commands', { method: 'POST', body })].flat();
  written = { sequence: answers.at(-1).sequence, until: performance.now() + 10000 };
  return accepted(answers.find(({ result }) => !['ok', 'exists', 'linked_event_failed'].includes(result)) ?? answers.at(-1));
}

/**
 * Returns { data, error } as they are now, and loads them again if they are due. After an error the last data stay.
 * The loader gets the last data; by default it requests the name as a path.
 */
export function use(name, everyMs, load = () => request(name)) {
  if (!sources.has(name)) sources.set(name, { due: 0 });
  const source = sources.get(name);
  source.isUsed = true;
  if (!source.isLoading && performance.now() >= source.due) {
    Object.assign(source, { isLoading: true, due: performance.now() + everyMs });
    load(source.data).then(data => Object.assign(source, { data, error: null }), error => {
      source.error = error;
      const canPass = error.status === 0 || error.status >= 429;
      if (canPass) source.due = Math.min(source.due, performance.now() + RETRY_MS);
      if (error.status === 403) source.due = Infinity; // refusals raise an alarm
    }).finally(() => {
      source.isLoading = false;
      redraw();
    });
  }
  return source;
}

export const useOnce = (name, load) => use(name, Infinity, load);
export const isDue = () => [...sources.values()].some(source => !source.isLoading && performance.now() >= source.due);

/** Forgets the data that nobody has used since the last call. */
export function sweep() {
  sources.forEach((source, name) => source.isUsed ? source.isUsed = false : sources.delete(name));
}

export function refresh() {
  sources.forEach(source => source.due = 0);
  redraw();
}
