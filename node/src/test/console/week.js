// Support and finance on the Monday after the acquirer's week, in both languages.
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { click, confirm, fact, panel, photograph, run, search, see } = require('./browser');
const { CHANNEL, MERCHANT, home, send, suanpan, week } = require('./nodes');

const BOTH = ['desktop-light', 'phone-dark'];
const ODD = '<b>/50% #1?';
const payday = () => panel('When does the merchant get it?');
let node, withdrawn;

async function runTheWeek(page) {
  node = await week();
  await page.goto(`${node.url}/console#orders`);
  await see(/0504-20010006-2.*Paid.*WeChat Pay.*Travel Agency/, panel('Newest first'));
  await photograph('orders');
  await click('Next page');
  await see('0503-20010004-1', page.locator('tbody tr').first());
}

async function askWhatWasPaidAndRefunded() {
  await search('CAKE-R');
  await see(/99.00 CNYPartly refunded.*Fees1.49Refunded33.33The merchant keeps64.68.*Cards.*Bakery/);
  await search('CAKE');
  await see(/Payment 99.00 CNY.*Refund 33.33 CNY.*CAKE-R/, panel('Timeline'));
  await see('2025-05-02Paid out20250430-20010002', payday());
  await photograph('order-refunded', BOTH);
  await click('Postings', 'link');
  await see('Payment 1.49 CNY', panel('What happened'));
}

async function askForPaydays() {
  for (const [number, way] of Object.entries({
    '0428-20010002-0': /Rejected, back on the account20250428.*Paid out20250429/,
    '0428-20010003-0': /Carried forward It is less than the minimum payout.*20250428.*Paid out20250429/,
    'CAKE': /Withheld The channel’s bill has not confirmed it yet.20250429.*2025-05-02Paid out20250430/,
    '0502-20010005-0': 'Each Friday2025-05-09Expected',
    '0430-20010006-0': '2025-05-05Paid out20250504',
    '0503-20010006-0': /T\+22025-05-06Expected.*keeps 10% of payments, for 3 days/,
  })) {
    await search(number);
    await see(way, payday());
  }
}

async function findAMerchant(page) {
  await search('agency');
  await page.locator('tr', { hasText: '20010006' }).getByRole('link', { name: 'Payouts' }).click();
  await see('4,530.59', fact('Balance · CNY'));
  await see(/^[1-9]/, fact('Reserve'));
  await see('2025-05-07', fact('Payday for today’s orders'));
  await see(/Due by 2025-05-074,530.59 CNYWaiting, without a payday0.00/, payday());
  await see('20250501-200100062025-05-02Paid out189.78', panel('Payouts'));
  await see('FLIGHTshop-6610.00 CNYDisputed', panel('Disputes'));
  await photograph('merchant', BOTH);
}

async function followAPayout(page) {
  await search('CAKE');
  await click('20250429-20010002', 'link');
  await see(/Paid out.*Bakery.*2025-04-30/);
  await see(/GrossFeesNet.*CAKE.*0428-20010002-0/, panel('Postings')); // the payout of the day before had come back
  await see(/Sales.*Fees.*Payouts that have come back.*Whole payout/, panel('How it adds up'));
  const lines = (await panel('How it adds up').locator('dd').allTextContents()).map(text => Number(text.replace('−', '-').replace(/[^\d-]/g, '')));
  assert.equal(lines.pop(), lines.reduce((sum, line) => sum + line));
  await photograph('payout', BOTH);
  await page.goto(`${node.url}/console#payout?number=20250504-20010001`);
  await see(/BANQUET.*−420\.002\.52−417\.48/, panel('Postings')); // a refund, and the fee that it has returned
  await click('Payouts', 'link');
  await see(/20250504-20010006.*Travel Agency.*Paid out/, panel('Newest first'));
  await photograph('payouts', BOTH);
  const [, id] = fs.readFileSync(`${home}/week/payouts/payouts-2025-04-28.xml`, 'utf8').match(/<Ustrd>(\w+) /);
  await search(id);
  await see(/20250428-2001000\d/, fact('Payout'));
  await page.goto(`${node.url}/console#orders?account=20010002`);
  await page.getByLabel('From date').fill('2025-04-29');
  await page.getByLabel('To date').fill('2025-04-29');
  await click('Show');
  await page.locator('tbody:not(:has-text("2025-04-30")):not(:has-text("2025-04-28"))', { hasText: 'CAKE' }).waitFor();
  await page.goto(`${node.url}/console#orders?to_date=2025-04-28`);
  await page.locator('tbody:not(:has-text("2025-04-29"))', { hasText: '2025-04-28' }).waitFor();
}

/** A decline needs the next attempt. After a lost answer, even a new dialog repeats the same refund. */
async function refundAfterTrouble(page) {
  await send(node, [{ op: 'pay_order', number: 'STUCK', payer: CHANNEL, payee: MERCHANT, amount: 500 },
    { op: 'freeze', account_id: MERCHANT, side: 'debit' }]);
  await search('STUCK');
  await click('Refund this order');
  await page.getByRole('textbox', { name: 'Amount' }).fill('1');
  await page.locator('dialog .primary').click();
  await see('Not done');
  await send(node, { op: 'unfreeze', account_id: MERCHANT, side: 'debit' });
  await page.route('**/v1/commands', route => route.fetch().then(() => route.abort()), { times: 1 });
  await page.locator('dialog .primary').click();
  await see('The outcome is unknown');
  await click('Close');
  await click('Refund this order');
  await confirm('will give back 1.00 CNY');
  await search('CAKE');
  await search('STUCK');
  await see('4.00', fact('The merchant keeps'));
}

/** Postings have the names of their steps, and no action is offered that the ledger would refuse. */
async function tellStepsApart(page) {
  const order = { order_number: 'STEPS', scope: 's' };
  await send(node, [{ op: 'pay_order', number: 'STEPS', scope: 's', payer: CHANNEL, payee: MERCHANT, amount: 900, capture: false },
    { op: 'capture_order', ...order, number: 'C', amount: 500, final: false },
    { op: 'dispute_order', ...order, number: 'D', amount: 100, fee: 15, fee_account: CHANNEL },
    { op: 'reverse_order', ...order, number: 'V', amount: 50, capture: false },
    { op: 'transfer', reference: 'BY-ID', debit_account_id: CHANNEL, credit_account_id: MERCHANT, amount: 700, ledger: 156, code: 1 }]);
  await page.evaluate(id => location.hash = `#account?id=${id}`, MERCHANT);
  await see(/Reversal.*\(0\.50\).*Dispute fee.*0\.15.*Dispute.*1\.00.*Capture/s, panel('Statement'));
  await search('BY-ID');
  await see('A command with an id has paid this number', panel('Details'));
  assert.equal(await page.getByRole('button', { name: /this order/ }).count(), 0);
}

async function refundAndCancel(page) {
  await refundAfterTrouble(page);
  await send(node, { op: 'pay_order', number: 'SLIP', scope: 's', payer: CHANNEL, payee: MERCHANT, amount: 500 });
  await search('SLIP');
  await click('Refund this order');
  await page.getByRole('textbox', { name: 'Amount' }).fill('1.5');
  await confirm('will give back 1.50 CNY');
  await see('3.50', fact('The merchant keeps'));
  await click('Cancel this order');
  await confirm('will give back 3.50 CNY');
  await see('Never: the order is cancelled.', payday());
  await send(node, { op: 'fail_cancellation', number: 'SLIP', scope: 's' });
  await page.reload();
  await click('Cancel this order');
  await page.locator('dialog .primary').click();
  await see('Not done');
  await confirm('will give back 3.50 CNY');
  await see('Never: the order is cancelled.', payday());
}

async function closeTheDay() {
  await click('End of day', 'link');
  await see(/05-04DoneDoneDone Payouts: \dDone.*04-28DoneDoneDone Payouts: \d[\d.]+ CNY failed/, panel('Book dates'));
  const [, total] = fs.readFileSync(`${home}/week/payouts/payouts-2025-04-28.xml`, 'utf8').match(/<CtrlSum>(.*?)</);
  await see(total, panel('Settled amounts').locator('tr').last());
  await photograph('amounts');
}

async function listByState(page) {
  const pay = (scope, more) => ({ op: 'pay_order', number: ODD, scope, payer: CHANNEL, payee: MERCHANT, amount: 500, ...more });
  await send(node, [pay('a', { capture: false, metadata: { note: ODD } }), pay('b', { payer: MERCHANT + 3 }), pay('c'),
    { op: 'cancel_order', number: ODD, scope: 'c' }, pay('d', { number: '..' })]);
  await click('Orders', 'link');
  for (const [account, state, row] of [['', 'Disputed', 'FLIGHT'], [MERCHANT, 'Refunded', 'BANQUET'],
    [MERCHANT, 'Declined', `${ODD}b`], ['', 'Cancelled', `${ODD}c`], [MERCHANT, 'Authorized', `${ODD}a`]]) {
    await page.getByRole('textbox', { name: 'Account' }).fill(String(account));
    await page.getByLabel('State').selectOption({ label: state });
    await click('Show');
    await see(row, page.locator('tbody'));
    assert.equal(await page.locator('tbody tr').count(), 1);
  }
  await search(ODD);
  await see(/Authorized.*Declined.*Cancelled/, panel('Orders'));
  await click(ODD, 'link');
  await see(`note${ODD}`, panel('Details'));
  await search('..');
  await see('2025-05-06Expected', payday());
}

async function followChangedTerms() {
  fs.appendFileSync(`${home}/week/plan.conf`, 'terms.weekly.cycle = "monthly 31", calendar.holidays = [2025-05-01, 2025-06-02]');
  await send(node, { op: 'day_cut', book_date: '2025-05-06' });
  await assert.rejects(suanpan('night', '--plan', `${home}/week/night.conf`, '--node', node.url), { code: 75 });
  await search('0502-20010005-0');
  await see('Monthly, on day 312025-06-03Expected', payday());
}

async function askWhyMoneyIsWithheld(page) {
  for (const channel of ['wechat', 'card']) fs.writeFileSync(`${home}/week/bills/${channel}-2025-05-05.csv.none`, '');
  await suanpan('night', '--plan', `${home}/week/night.conf`, '--node', node.url);
  await search('..');
  await see(/Withheld The sale waits.*20250505.*–Waiting The sale waits for the channel’s next bill/, payday());
  await photograph('order-waiting', BOTH);
  await click(`20250505-${MERCHANT}`, 'link');
  await see(/Withheld.9.00 CNY/, panel('How it adds up')); // with the 4.00 that STUCK has left
  await see(/The sale waits for the channel’s next bill...[^T]*WeChat Pay2025-05-055.00 CNY/, panel('Why money is withheld'));
  await photograph('payout-withheld');
  await page.goto(`${node.url}/console#merchant?id=${MERCHANT}`);
  await see(/Waiting, without a payday9.00 CNY/, payday());
  await see('STUCK', panel('What the money waits for'));
  await see('The merchant has a debt.', panel('Payouts').locator('tr', { hasText: '20250501' }));
  await photograph('merchant-waiting', BOTH);
}

/** The statement names the rows of a payout, and the console does not blame the bank for an operator's release. */
async function withdrawAPayout(page) {
  await page.goto(`${node.url}/console#account?id=20010002&from_date=2025-04-29&to_date=2025-04-29`);
  await panel('Statement').locator('tr', { hasText: 'Hold' }).getByRole('link', { name: '20250428-20010002' }).click();
  await see('Rejected, back on the account', page.locator('h2.sum'));
  await click('Books', 'link');
  const hold = panel('Open holds').locator('tr', { hasText: /20250505-\d+/ }).first();
  withdrawn = await hold.getByRole('link', { name: /20250505-/ }).textContent();
  await hold.getByRole('button', { name: 'Release' }).click();
  await confirm(new RegExp(`the bank can still pay it.*Hold: ${withdrawn}`));
  await search(withdrawn);
  await see('Withdrawn by an operator, back on the account', page.locator('h2.sum'));
  // ResumedNightTest has a run that withdraws a payout.
  await page.route('**/v1/payouts/*', route => route.fetch()
    .then(async response => route.fulfill({ response, body: (await response.text()).replace('"released"', '"withdrawn"') })), { times: 1 });
  await click('Refresh');
  await see('Withdrawn before its bank file, back on the account', page.locator('h2.sum'));
}

async function readInChinese(page) {
  await Promise.all([page.waitForEvent('load'), click('中文')]);
  for (const [place, text] of Object.entries({ 'order?number=FLIGHT&scope=shop-6': /610.00 CNY争议中.*商户何时.*全部退回.*2025-04-30/,
    'merchant?id=20010002': '银行拒绝，已退回账户', 'orders?account=20010002': '部分退款', 'nights?': '出款失败',
    [`payout?number=${withdrawn}`]: '已由操作员撤回' })) {
    await page.goto(`${node.url}/console#${place}`);
    await see(text, page.locator('main:not(:has(.loading))'));
    await photograph(`${place.split('?')[0]}-zh`);
  }
}

run(runTheWeek, askWhatWasPaidAndRefunded, askForPaydays, findAMerchant, followAPayout, closeTheDay, listByState,
  refundAndCancel, followChangedTerms, askWhyMoneyIsWithheld, tellStepsApart, withdrawAPayout, readInChinese);
