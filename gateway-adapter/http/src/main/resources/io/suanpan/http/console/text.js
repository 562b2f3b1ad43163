// Language, and formats of figures. Amounts and ids can exceed 2^53, so they are BigInts or strings.
import currencies from './currencies.js';
import { nameOf } from './names.js';
import zh from './zh.js';

export const isChinese = (localStorage.language ?? navigator.language).startsWith('zh');
export const NONE = '–';
const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });

/** Translates an English text, and puts values in the places of {0}, {1} and so on. */
export const t = (text, ...values) => (isChinese && zh[text] || text).replace(/{(\d)}/g, (_, i) => values[i]);

export const count = value => value == null ? NONE : WHOLE.format(typeof value === 'string' ? BigInt(value) : value);
export const decimal = value => value == null ? NONE : (value < 10 ? SHORT : WHOLE).format(value);
export const percent = ratio => ratio > 0 && ratio < 0.001 ? '<0.1%' : `${Math.floor(ratio * 1000) / 10}%`;
export const millis = us => us == null ? NONE : `${decimal(us / 1000)} ms`;

export function bytes(value) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${decimal(value / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

export function duration(seconds) {
  if (seconds < 100) return t('{0} s', count(Math.max(0, seconds)));
  if (seconds < 6000) return t('{0} min', count(seconds / 60));
  return seconds < 100 * 3600 ? t('{0} h', decimal(seconds / 3600)) : t('{0} days', count(seconds / 86400));
}

export const ago = seconds => t('{0} ago', duration(seconds));

/** Date and time in the browser's time zone, as 2026-11-11 00:00:00.000. */
export const localTime = ms =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60000).toISOString().replace('T', ' ').slice(0, -1);
export const time = ns => localTime(Number(BigInt(ns) / 1000000n));

export const currencyCode = ledger => currencies[ledger]?.[0];
export const currency = ledger => nameOf('ledgers', ledger) ?? currencyCode(ledger) ?? t('ledger {0}', ledger);
export const places = ledger => currencies[ledger]?.[1] ?? 0;

/** Amount in the main unit of its currency. Ledgers that are no currencies have no decimal places. */
export function amount(minor, ledger) {
  const value = BigInt(minor);
  if (value < 0n) return `−${amount(-value, ledger)}`;
  const unit = 10n ** BigInt(places(ledger));
  return count(value / unit) + (unit > 1n ? `.${String(value % unit).padStart(places(ledger), '0')}` : '');
}

export const money = (minor, ledger) =>
  `${amount(minor, ledger)} ${currencyCode(ledger) ?? nameOf('ledgers', ledger) ?? t('smallest units')}`;

/** Difference of posted credits and debits, with the side that is larger. */
export function balance(sums, ledger) {
  const net = BigInt(sums.credits_posted) - BigInt(sums.debits_posted);
  if (net === 0n) return amount(0, ledger);
  return net > 0n ? t('{0} Cr', amount(net, ledger)) : t('{0} Dr', amount(-net, ledger));
}
