// Writes conversation.tsv. The library iso_8583 packs the requests and the expected responses; it shares no code with j8583.
//   npm install --prefix /tmp/packer iso_8583@2.6.7
//   NODE_PATH=/tmp/packer/node_modules node pack-conversation.js > conversation.tsv
const Iso = require('iso_8583');
const { createHash } = require('crypto');

const TIME = '1231235950';
const NOT_ECHOED = [14, 22, 35, 43, 52];
const pad = (number, digits) => String(number).padStart(digits, '0');
let trace = 0;

const pay = (type, amount, more) => ({
  0: type, 2: '6200000200400013', 3: '000000', 4: pad(amount, 12), 7: TIME, 11: pad(++trace, 6), 32: '4801',
  41: 'TILL0001', 42: 'TEAHOUSE       ', 49: '156', ...more,
});
const on = (original, type, amount, more) => pay(type, amount,
  { 90: original[0] + original[11] + original[7] + pad(4801, 11) + pad(0, 11), ...more });
const repeat = (first, more) => ({ ...first, 0: first[0].slice(0, 3) + '1', ...more });
const keep = amount => ({ 95: pad(amount, 12) + pad(0, 12) + 'C00000000C00000000' });
const network = code => ({ 0: '0800', 7: TIME, 11: pad(++trace, 6), 70: code });

function pack(fields) {
  const bytes = new Iso({ ...fields }).getBufferMessage();
  if (bytes.error) throw new Error(bytes.error);
  return bytes.toString('base64');
}

// The card begins with 10000. The two numbers are its balance and its available amount after the message.
function row(title, request, code, balance, available, more) {
  const type = request[0].slice(0, 3) + '0';
  const response = { ...request, 0: pad(Number(type) + 10, 4), 39: code, ...more };
  NOT_ECHOED.forEach(field => delete response[field]);
  if (code === '00' && type < '0400') {
    const reference = [type, '2026' + request[7], request[11], request[32], request[41]].join('/');
    response[38] = createHash('sha256').update(`iso8583\n1\n${reference}`).digest('hex').slice(0, 6).toUpperCase();
  }
  console.log([title, balance, available, pack(request), code ? pack(response) : 'none'].join('\t'));
  return request;
}

row('sign-on', network('001'), '00', 10000, 10000);
row('echo test', network('301'), '00', 10000, 10000);
row('key change', network('101'), '12', 10000, 10000);
const bought = row('purchase', pay('0200', 6000,
  { 14: '2912', 22: '051', 37: '636523000001', 43: 'Tea house'.padEnd(40), 52: '00ff80c3a90d0a20' }), '00', 4000, 4000);
row('its repeat', repeat(bought), '00', 4000, 4000);
row('its copy', bought, '00', 4000, 4000);
row('its number with another amount', repeat(bought, { 4: pad(1, 12) }), '94', 4000, 4000);
row('reversal of that other amount', on(bought, '0400', 1), '25', 4000, 4000);
row('reversal with another card', on(bought, '0400', 6000, { 2: '6200000200400021' }), '25', 4000, 4000);
const poor = row('too little money', pay('0200', 4001), '51', 4000, 4000);
const back = row('reversal in the next year', on(bought, '0420', 6000, { 7: '0101000020' }), '00', 10000, 10000);
row('repeat of the reversal', repeat(back), '00', 10000, 10000);
row('second reversal', on(repeat(bought), '0400', 6000), '00', 10000, 10000);
row('repeat of the reversed purchase', repeat(bought), '12', 10000, 10000);
row('a decline stays', repeat(poor), '51', 10000, 10000);
row('reversal of a decline', on(poor, '0420', 4001), '00', 10000, 10000);
for (const late of [pay('0200', 500), pay('0100', 500)]) {
  row(`reversal before its ${late[0]}`, on(late, '0420', 500), '00', 10000, 10000);
  row(`the late ${late[0]}`, late, '12', 10000, 10000);
}
const held = row('authorisation', pay('0100', 3000), '00', 10000, 7000);
row('repeat of the authorisation', repeat(held), '00', 10000, 7000);
row('partial reversal of the authorisation', on(held, '0420', 3000, keep(2800)), '00', 10000, 7200);
row('request to complete too much', on(held, '0200', 2801), '13', 10000, 7200);
row('completion by an unknown merchant', on(held, '0220', 3000, { 42: 'STRANGER       ' }), '03', 10000, 7200);
const taken = row('completion with a tip', on(held, '0220', 3500), '00', 6500, 6500);
row('repeat of the completion', repeat(taken), '00', 6500, 6500);
row('second completion', on(held, '0200', 100), '12', 6500, 6500);
row('reversal of a completed authorisation', on(held, '0400', 3000), '21', 6500, 6500);
const refund = row('refund', on(taken, '0200', 500, { 3: '200000' }), '00', 7000, 7000);
row('reversal of the refund', on(refund, '0420', 500, { 3: '200000' }), '00', 6500, 6500);
row('reversal of the completion', on(taken, '0420', 3500), '00', 10000, 10000);
const overtaken = on(held, '0220', 2500);
row('reversal before its completion', on(overtaken, '0420', 2500), '00', 10000, 10000);
row('the late completion', overtaken, '00', 10000, 10000);
const cancelled = row('another authorisation', pay('0100', 700), '00', 10000, 9300);
row('its reversal', on(cancelled, '0400', 700, keep(0)), '00', 10000, 10000);
const late = row('its completion', on(cancelled, '0220', 700), '00', 9300, 9300);
row('reversal of that completion', on(late, '0420', 700), '00', 10000, 10000);
row('request to complete nothing', on(pay('0100', 1), '0200', 1), '25', 10000, 10000);
const fuel = pay('0200', 1000);
const part = row('partial reversal before its purchase', on(fuel, '0420', 1000, keep(800)), '00', 10000, 10000);
row('repeat before the first copy', repeat(fuel), '00', 9200, 9200);
row('the first copy', fuel, '00', 9200, 9200);
row('partial reversal that keeps too much', on(fuel, '0420', 1000, keep(1001)), '13', 9200, 9200);
row('partial reversal', repeat(part), '00', 9200, 9200);
row('the same with a new number', on(fuel, '0420', 1000, keep(800)), '00', 9200, 9200);
row('same number at another terminal', { ...fuel, 41: 'TILL0002' }, '00', 8200, 8200);
row('unknown card', pay('0200', 1, { 2: '4111111111111111' }), '14', 8200, 8200);
row('unknown merchant', pay('0200', 1, { 42: 'STRANGER       ' }), '03', 8200, 8200);
row('other currency', pay('0200', 1, { 49: '840' }), '12', 8200, 8200);
row('cash', pay('0200', 1, { 3: '010000' }), '12', 8200, 8200);
row('advice of a sale', pay('0220', 200), '00', 8000, 8000);
row('advice of an authorisation', pay('0120', 1), '00', 8000, 7999);
row('month 13', pay('0200', 1, { 7: '1301000000' }), '30', 8000, 7999, { 44: 'field 7: not a date' });
row('half a year away', pay('0200', 1, { 7: '0701000000' }), null, 8000, 7999);
row('sign-off', network('002'), '00', 8000, 7999);
