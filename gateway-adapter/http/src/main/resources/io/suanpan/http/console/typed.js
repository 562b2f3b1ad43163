// Reads what people type into a field. Each function returns one certain value, or throws an error that names the cause.
import { currencyCode, money, places, t } from './text.js';

const MOST_AMOUNT = 2n ** 63n - 1n;
const MOST_COUNT = 2n ** 32n - 1n;
const MOST_NAME_BYTES = 64;
const FULL_WIDTH_OFFSET = 0xfee0;
/** Digits in groups of three, or in India's groups of two before the last. One separator serves all groups. */
const GROUPED = /^[1-9](\d{0,2}([ ',.])\d{3}(\2\d{3})*|\d?(,\d\d)+,\d{3})$/;

/**
 * ASCII for the characters of Chinese keyboards and of pasted text. Unicode's own normalization would read 10² as 102.
 * @type {(text: string) => string}
 */
export const plain = text => text.replace(/[！-～]/g, wide => String.fromCharCode(wide.charCodeAt(0) - FULL_WIDTH_OFFSET))
  .replaceAll('。', '.').replaceAll('￥', '¥').replaceAll('’', '\'').replaceAll('−', '-').replace(/\s/g, ' ').trim();

/** @type {(code: string) => string[]} */
const signsOf = code => [code, ...code === 'CNY' ? ['元', 'RMB'] : [],
  .../** @type {const} */ (['symbol', 'narrowSymbol']).flatMap(currencyDisplay =>
    new Intl.NumberFormat('en', { style: 'currency', currency: code, currencyDisplay }).formatToParts(0)
      .filter(part => part.type === 'currency').map(part => part.value.toUpperCase()))];

/**
 * Removes one code or sign of the ledger's own currency.
 * @type {(text: string, ledger: number) => string}
 */
function withoutCurrency(text, ledger) {
  const code = currencyCode(ledger);
  const [, before, digits, after] = /** @type {string[]} */ (text.match(/^([^\d.,]*)(.*?)([^\d.,]*)$/));
  const isOwn = [before, after].every(sign => !sign.trim() || (code && signsOf(code).includes(sign.trim().toUpperCase())));
  return isOwn ? digits : text;
}

/**
 * A point or a comma before the last three digits can mark thousands or decimals. It is certain only if the currency leaves one
 * meaning, and the console writes that meaning in the same way.
 * @type {(text: string, decimals: number) => boolean}
 */
const isAmbiguous = (text, decimals) =>
  /^[1-9]\d{0,2}[.,]\d{3}$/.test(text) && (text.includes(',') ? decimals > 0 : decimals < 3);

/**
 * Digits before and after the decimal mark; null = the separators follow no convention.
 * @type {(text: string, decimals: number) => [string, string] | null}
 */
function split(text, decimals) {
  const isWhole = GROUPED.test(text) && !(decimals >= 3 && /^\d+\.\d+$/.test(text));
  const [, whole = text, mark = '', fraction = ''] = !isWhole && text.match(/^(.*)([.,])(\d*)$/) || [];
  const isValid = /^\d*$/.test(whole) || (GROUPED.test(whole) && !(mark && whole.includes(mark)));
  return isValid && whole + fraction ? [whole.replace(/\D/g, ''), fraction] : null;
}

/**
 * Amount in the smallest unit, as decimal digits.
 * @type {(typed: string, ledger: number) => string}
 */
export function readAmount(typed, ledger) {
  const [text, decimals] = [withoutCurrency(plain(typed), ledger), places(ledger)];
  if (!text) throw new Error(t('Enter an amount.'));
  if (/^[^\d]*-|-$|^\(.*\)$/.test(text)) throw new Error(t('An amount cannot be negative.'));
  if (/[^\d ',.]/.test(text)) throw new Error(t('Write the amount in digits, such as {0}.', money(123450, ledger)));
  if (isAmbiguous(text, decimals)) {
    throw new Error(t('{0} can mean thousands or decimals. For thousands, write {1}.', text, text.replace(/\D/, '')));
  }
  const [whole, fraction] = split(text, decimals) ?? [];
  if (fraction === undefined) throw new Error(t('The separators in {0} are not clear. Write it like {1}.', text, money(123450, ledger)));
  if (fraction.length > decimals) throw new Error(t('{0} has too many decimals. The smallest step is {1}.', text, money(1, ledger)));
  const minor = BigInt(whole + fraction.padEnd(decimals, '0'));
  if (minor > MOST_AMOUNT) throw new Error(t('The amount can be at most {0}.', money(MOST_AMOUNT, ledger)));
  return String(minor);
}

/** @type {(typed: string) => string} */
export function readCount(typed) {
  const text = plain(typed);
  const digits = GROUPED.test(text) && !isAmbiguous(text, 0) ? text.replace(/\D/g, '') : text;
  if (!/^\d+$/.test(digits) || BigInt(digits) > MOST_COUNT) throw new Error(t('Enter a whole number from 0 to {0}.', MOST_COUNT));
  return String(BigInt(digits));
}

/**
 * Name or owner of an account.
 * @type {(typed: string) => string}
 */
export function readName(typed) {
  if (/\p{Cc}/u.test(typed)) throw new Error(t('The text has a tab or another control character. Remove it.'));
  if (new TextEncoder().encode(typed).length > MOST_NAME_BYTES) {
    throw new Error(t('The text is too long. It can have 64 Latin letters, or 21 Chinese characters.'));
  }
  return typed;
}
