// Processes and payments for the scripts of ConsoleTest. Arguments: CHROMIUM HOME OUT JAVA-COMMAND…
const assert = require('node:assert/strict');
const { execFile, spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { setTimeout: pause } = require('node:timers/promises');
const { promisify } = require('node:util');

const [home, , java, ...program] = process.argv.slice(3);
const DEADLINE_MS = 180000;
const [CHANNEL, MERCHANT, FEES, SUSPENSE, FIRST_WALLET] = [10010001, 20010001, 40010001, 29010001, 70000001];
const GUARD = ['debits_must_not_exceed_credits'];
const started = [];

/** Waits until a condition returns something, and returns that. */
async function until(what, condition) {
  for (const end = Date.now() + DEADLINE_MS; Date.now() < end; await pause(50)) {
    const value = await condition();
    if (value) return value;
  }
  throw new Error(`still waiting for ${what}`);
}

const suanpan = async (...args) =>
  (await promisify(execFile)(java, [...program, ...args], { maxBuffer: 1 << 28 })).stdout.trim();

async function serve(name, settings, key) {
  fs.writeFileSync(`${home}/${name}.conf`, `node.data = "${home}/${name}"\ntcp.port = -1\n${settings}
    node.warn-free-bytes = 300 MiB
    journal { block-bytes = 4 MiB, ring-bytes = 16 MiB, touch-bytes = 256 KiB }`);
  const child = spawn(java, [...program, 'serve', '--config', `${home}/${name}.conf`],
    { env: { ...process.env, SUANPAN_KEY: key } });
  const node = { child, key, log: '', ended: once(child, 'exit') };
  started.push(node);
  [child.stdout, child.stderr].forEach(stream => stream.on('data', text => node.log += text));
  node.url = await until(name, () => {
    assert.equal(child.exitCode, null, node.log);
    return node.log.match(/ready at (\S+)\n/)?.[1];
  });
  return node;
}

/** Runs the example of the acquirer, which then keeps its node. */
async function week() {
  const child = spawn('../examples/acquirer/run', ['--console', `${home}/week`],
    { env: { ...process.env, ACQUIRER_PROGRAM: [java, ...program].map(word => JSON.stringify(word)).join(' ') } });
  const node = { child, log: '', ended: once(child, 'exit') };
  started.push(node);
  [child.stdout, child.stderr].forEach(stream => stream.on('data', text => node.log += text));
  while (!node.url) {
    const { length } = node.log;
    await until('the week to go on', () => node.log.length > length || child.exitCode !== null || child.signalCode);
    assert.equal(child.exitCode ?? child.signalCode, null);
    node.url = node.log.match(/Open (\S+)\/console/)?.[1];
  }
  return node;
}

async function call(node, path, body) {
  const response = await fetch(node.url + path, { method: body ? 'POST' : 'GET', body: JSON.stringify(body),
    headers: { 'Content-Type': 'application/json', ...node.key && { Authorization: `Bearer ${node.key}` } } });
  const text = await response.text();
  assert.ok(response.ok, text);
  return path === '/metrics' ? text : JSON.parse(text);
}

const send = (node, body) => call(node, '/v1/commands', body);
const open = (id, code, more) => ({ op: 'open_account', id, ledger: 156, code, ...more });
const move = (from, to, amount, more) =>
  ({ op: 'transfer', debit_account_id: from, credit_account_id: to, amount, ledger: 156, code: 1, ...more });
const times = (length, make) => Array.from({ length }, (_, i) => make(i));

/** Opens 100 merchants, and wallets in thousands. Some wallets have no money, and some are frozen. */
async function openAccounts(node, wallets) {
  await send(node, [{ op: 'day_cut', book_date: '2026-11-11', flags: ['far_ahead'] }, open(CHANNEL, 1001), open(FEES, 4001),
    open(SUSPENSE, 2901), ...times(100, i => open(MERCHANT + i, 2001, { flags: GUARD }))]);
  for (let first = FIRST_WALLET; first < FIRST_WALLET + wallets; first += 1000) {
    await send(node, times(1000, i => open(first + i, 2004,
      { flags: i % 200 === 1 ? ['debit_frozen'] : GUARD, credit_limit: i % 50 ? 1e10 : 0 })));
  }
}

/** Pays, mostly to the first merchants. Returns a function that stops and gives the number of payments. */
function load(node, wallets) {
  let [isOn, id, paid] = [true, 1e9, 0];
  const payment = () => move(FIRST_WALLET + ++id * 7919 % wallets, MERCHANT + Math.floor(100 ** (id * 0.618 % 1)) - 1,
    100 + id * 31 % 9900, { id });
  const ended = (async () => {
    while (isOn) {
      const batch = times(100, payment);
      const [results] = await Promise.all([until('an answer', () => send(node, batch).catch(() => null)), pause(50)]);
      paid += results.filter(({ result }) => result === 'ok').length;
    }
    return paid;
  })();
  return () => {
    isOn = false;
    return ended;
  };
}

module.exports = {
  CHANNEL, DEADLINE_MS, FEES, GUARD, MERCHANT, SUSPENSE,
  call, home, load, move, open, openAccounts, send, serve, started, suanpan, times, until, week,
};
