// A night at a standalone node with keys and 100,000 accounts, under load.
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { click, confirm, fact, panel, photograph, run, search, see, signIn } = require('./browser');
const {
  CHANNEL, FEES, GUARD, MERCHANT, SUSPENSE, call, home, load, move, open, openAccounts, send, serve, suanpan, until,
} = require('./nodes');

const WALLETS = 100000;
const WALLET = 20040001;
const HUGE = '9223372036854775807';
const ATTACK = '<img src=x onerror=alert(1)>&q=#{0}%';
/** Few transfers fit into memory, so that searches and statements need the history. */
const SETTINGS = 'ledger { accounts = 200000, transfers = 16384, holds = 1000 }\n'
  + 'http.port = ';
const BOTH = ['desktop-light', 'phone-dark'];
const data = `${home}/node`;
let node, reader, confined, stopLoad, sequenceBeforeActs;

async function startEmpty(page) {
  const key = await suanpan('keys', 'create', 'alice', '--role', 'operate', '--data', data);
  reader = await suanpan('keys', 'create', 'bob', '--role', 'read', '--data', data);
  confined = await suanpan('keys', 'create', 'eve', '--role', 'read', '--accounts', WALLET, '--data', data);
  node = await serve('node', SETTINGS + 0, key);
  await page.goto(`${node.url}/console`);
  await signIn('wrong');
  await see(/key/, page.getByRole('alert'));
  await photograph('sign-in');
  await signIn(key);
  await see('Yes, debits equal credits');
  await see('Everything if this disk fails');
  await photograph('empty');
}

async function showALateFeed() {
  fs.mkdirSync(`${data}/feeds/shop`, { recursive: true });
  fs.writeFileSync(`${data}/feeds/shop/progress`, `sequence=0\ncomplete_ms=${Date.now() - 600e3}\nneeds_after=0\n`);
  await see('Yes, but a feed is behind');
  await see(/min.* behind/, fact('Feed shop'));
  fs.rmSync(`${data}/feeds`, { recursive: true });
  await see('Yes, no payments now');
}

async function pay() {
  await openAccounts(node, WALLETS);
  await send(node, [open(WALLET, 2004, { flags: GUARD }), open(HUGE, 2004, { ledger: 840, flags: GUARD }),
    open(1, 1001, { ledger: 840 }), move(1, HUGE, '9007199254740993', { ledger: 840, reference: ATTACK }),
    move(CHANNEL, WALLET, 5000, { reference: 'TOPUP-1' }),
    move(WALLET, MERCHANT, 12000, { op: 'hold', id: 11, reference: 'ORDER-1' }),
    move(CHANNEL, WALLET, 50000, { reference: 'TOPUP-2' }),
    move(WALLET, MERCHANT, 12000, { op: 'hold', id: 12, reference: 'ORDER-1' }),
    { op: 'capture', id: 13, hold_id: 12, amount: 9940 },
    { op: 'refund', id: 14, original_id: 13, amount: 1000, reference: 'REFUND-1' },
    move(WALLET, MERCHANT, 8000, { op: 'hold', id: 15, reference: 'HOTEL-7', timeout_s: 86400 }),
    move(MERCHANT, FEES, 60, { id: 16 }), move(CHANNEL, SUSPENSE, 31400, { id: 17 })]);
  await send(node, [{ op: 'set_name', transfer_code: 2, name: 'Fees' }, { op: 'set_name', account_code: 2001, name: '商户' },
    { op: 'set_name', account_id: MERCHANT, owner: 'Tea House' }, { op: 'set_name', account_id: 1, name: ATTACK },
    { op: 'set_rule', rule: 'standard', fees: [{ credit_account_id: FEES, code: 2, rate_ppm: 6000 }] },
    move(CHANNEL, MERCHANT + 99, 10000, { op: 'pay', id: 19, rule: 'standard' }), { op: 'reverse', id: 20, original_id: 19 }]);
  stopLoad = load(node, WALLETS);
}

async function askFiveQuestionsAtTheFirstScreen() {
  await see(/Accounts 100,106 of 200,000[\d.]+ (s|min|h)/, panel('When will it be full?'));
  await see(/^[1-9]/, fact('Payments a second'));
  const before = await fact('CNY, each side').textContent();
  await until('figures that move', async () => await fact('CNY, each side').textContent() !== before);
  await see('Yes, debits equal credits');
  await see(`${MERCHANT} Tea House商户 CNY`, panel('Hot accounts').locator('tbody tr').first());
  await see(/p99[\d.,]+ ms/, panel('Time to write to disk'));
  await see(/Not enough money.*Payer is frozen/, panel('Declines a second'));
  await photograph('overview', ['desktop-light', 'desktop-dark', 'phone-light']);
}

const total = async series => (await call(node, '/metrics')).split('\n').filter(line => series.test(line))
  .reduce((sum, line) => sum + Number(line.split(' ')[1]), 0);

async function agreeWithMetrics(page) {
  await until('old payments to leave the memory', async () => await total(/^suanpan_sequence /) > WALLETS + 17000);
  const paid = await stopLoad() + 8;
  sequenceBeforeActs = await total(/^suanpan_sequence /);
  assert.equal(await total(/^suanpan_legs_total /), paid);
  assert.equal(await total(/^suanpan_orders_total /), paid - 1);
  const declined = await total(/^suanpan_commands_total.*"exceeds_credits"/);
  await see(`Not enough money${declined.toLocaleString('en')}Payer`, panel('Declines a second'));
  await until('a chart of all payments', async () => paid === await page.locator('trend-chart').first().evaluate(
    ({ model }) => Math.round(model.data()[1].reduce((sum, y, i) => sum + y * model.points[i].duration_ms / 1000, 0))));
  await page.waitForResponse('**/v1/ledgers');
  assert.equal(await total(/^suanpan_sequence /), sequenceBeforeActs, 'the first screen takes no sequence');
}

async function askWhatAnOrderDidAndWhyItWasDeclined(page) {
  const story = /Hold 120.00 CNY Captured.*Capture 99.40 CNY Done.*Refund 10.00 CNY Done/;
  await search('ORDER-1');
  await see(/Hold 120.00 CNY Declined.*Not enough money.*Only 50.00 CNY was available/);
  await see(story);
  assert.equal(await page.getByText('Some steps are not shown').count(), 0);
  await photograph('order', BOTH);
  await search('00000000-0000-0000-0000-00000000000e');
  await see(story);
  await search('19');
  await see(/Transfer 100.00 CNY Done.*Fee rule standard version 1.*Transfer 0.60 CNY Done.*Fees 2.*Reversal 0.60.*Reversal 100.00/);
  await photograph('fees');
  await search('ORDER-404');
  await see('Nothing found');
  await search(ATTACK);
  await see('Transfer 90,071,992,547,409.93 USD');
  await click(HUGE, 'link');
  await click('Statement and limits', 'link');
  await see(`${ATTACK}1 ${ATTACK}`, panel('Statement'));
  assert.equal(await page.locator('main img').count(), 0);
  await click('Change credit limit');
  await page.getByRole('textbox', { name: 'Credit limit' }).fill('90071992547409.95');
  await confirm('from 0.00 USD to 90,071,992,547,409.95 USD');
  assert.equal((await call(node, `/v1/accounts/${HUGE}`)).credit_limit, '9007199254740995');
}

async function readTheBooks(page) {
  await click('Books', 'link');
  await see('314.00 Cr', panel('Suspense accounts'));
  await see('CNY · Totalbalanced', panel('Trial balance'));
  await photograph('books', BOTH);
  await click('Cut the day');
  await page.getByLabel('New book date').fill('2026-11-12');
  await confirm('from 2026-11-11 to 2026-11-12');
  await see('2026-11-12', fact('Book date'));
  await click(`${MERCHANT} Tea House`, 'link');
  const { transfers } = await call(node, `/v1/accounts/${MERCHANT}/transfers?reversed=true&limit=26`);
  await click('Next page');
  await see(transfers[25].id, panel('Statement').locator('tbody tr').first());
  await page.getByLabel('Until').fill('2001-01-01T00:00');
  await click('Show');
  await see('No postings until 2001-01-01 00:00.');
}

async function watchTheNights() {
  await click('End of day', 'link');
  await see('There was no end-of-day run yet');
  const notes = ['09.reconciled.done.0', '09.settled.done.1200', '09.paid_out.done.1200', '09.proved.covered.0',
    '09.differences.stopped.2', '10.reconciled.done.0', '10.settled.stopped.0', '10.paid_out.waiting.0', '10.proved.done.0',
    '10.carried.waiting.3'];
  await fetch(`${node.url}/v1/nights?${notes.map(note => `note=2026-11-${note}`).join('&')}`,
    { method: 'POST', headers: { Authorization: `Bearer ${node.key}` } });
  await see(/11-12Not yet.*11-11DoneNot run.*11-10DoneDoneNeeds an operatorWaitingDone0 · Carried over: 3/, panel('Book dates'));
  await see('11-09DoneDoneDone Payouts: 1,200DoneBy a later date2 Days open: 3 Needs an operator', panel('Book dates'));
  await photograph('nights', BOTH);
}

async function actOnAnAccount(page) {
  await search(String(WALLET));
  await click('Statement and limits', 'link');
  await see(/460.60 Cr.*450.60 Cr.*550.00 Cr.*50.00 Cr/, panel('Statement'));
  await click('Freeze');
  await click('Cancel');
  await click('Freeze');
  await page.getByLabel('Side').selectOption('debit');
  await confirm(`Account ${WALLET} will decline new debits.`);
  await click('Change name');
  await page.getByRole('textbox', { name: 'Name' }).fill('=1+1');
  await page.getByRole('textbox', { name: 'Owner' }).fill('<b>"李"</b>');
  await confirm('Name: =1+1. Owner: <b>"李"</b>.');
  await see('<b>"李"</b>', fact('Owner'));
  await click('Change daily limits');
  await page.getByLabel('Amount a day').fill('2000.5');
  await confirm('Amount: 2,000.50 CNY. Number of debits: no limit');
  await see('0.00 CNY of 2,000.50 CNY', fact('Daily amount'));
  await see('Debits frozen');
  await photograph('account', BOTH);
  await click('Unfreeze');
  await confirm('will accept debits and credits again');
  await click('Release');
  await page.route('**/v1/commands', route => route.fetch().then(() => route.abort()), { times: 1 });
  await page.locator('dialog .primary').click();
  await see('The outcome is unknown');
  await photograph('confirm');
  await confirm('will get back 80.00 CNY');
  await see('460.60', fact('Available'));
  await click('Node', 'link');
  await click('Take a snapshot');
  await confirm('Payments continue', /Done|Started/);
  await see('100,106', panel('Snapshots'));
  await photograph('node');
}

async function listTheActs() {
  await click('Events', 'link');
  await see(/snapshot was requested\s*alice.*release of a hold was requested\s*alice.*Unfrozen:.*Frozen:/s,
    panel('Newest first'));
}

/** A correct node never reports these, so the test changes its answers on their way. */
async function showBadNews(page) {
  const forge = (url, change) => page.route(url, route => route.fetch()
    .then(async response => route.fulfill({ response, body: change(await response.text()) })).catch(() => {}));
  await forge('**/v1/ledgers', text => text.replace('9007199254740993', '9007199254740992'));
  await forge('**/metrics', text => text.replace('\nsuanpan_read_only 0', '\nsuanpan_read_only 1'));
  await click('Overview', 'link');
  await see(/The node refuses payments.*No, debits and credits differ.*No, it is read-only/);
  await forge('**/metrics', text => text.replace('\nsuanpan_books_closed 0', '\nsuanpan_books_closed 1'));
  await see(/The books were restored.*No, read-only after recovery/);
  await forge('**/metrics', text => text.replace('\nsuanpan_commands_in_flight 0', '\nsuanpan_commands_in_flight 1'));
  await see('No, commands are stuck');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
}

async function holdRoles(page) {
  await click('Sign out');
  await signIn(reader);
  await see('needs a key with the role audit', panel('Hot accounts'));
  await page.goto(`${node.url}/console#account?id=${WALLET}`);
  await see('alice #1HOTEL-7 console:alice', panel('Statement'));
  await see('alice #1', fact('Opened with the key'));
  assert.deepEqual(await page.locator('main button').allTextContents(), ['Refresh', 'Show']);
  assert.equal(await total(/^suanpan_refused_total.*role_too_low/), 0);
  await assert.rejects(send({ ...node, key: reader }, { op: 'freeze', account_id: 1, side: 'both' }), /role_too_low/);
  await click('Overview', 'link');
}

async function stayWithinBounds(page) {
  await click('Sign out');
  await signIn(confined);
  await see(`accounts=${WALLET}`, page.locator('footer'));
  assert.deepEqual(await page.locator('header nav a').allTextContents(), ['Orders', 'Payouts', 'Books', 'Events']);
  await see('Orders', page.locator('h1'));
  await search('ORDER-1');
  await see(/Hold 120.00 CNY Captured.*Key alice #1.*Refund 10.00 CNY Done/);
  await search(String(MERCHANT));
  await see('Nothing found');
  await search('TOPUP-1');
  await see(/50.00 CNYPaid.*Not visible with this key/);
  await search(ATTACK);
  await see(`Its restrictions may hide it: accounts=${WALLET}`);
  await click('Sign out');
  await signIn(reader);
  await click('Overview', 'link');
  await see('needs a key with the role audit', panel('Hot accounts'));
}

async function stopAndReturn(page) {
  execFileSync('prlimit', ['--pid', node.child.pid, '--fsize=0']); // from now on, each write to a file fails
  await assert.rejects(send(node, move(CHANNEL, WALLET, 1, { id: 18 })));
  await see(/The node has stopped.*could not read or write \(incident/, page.getByRole('alert'));
  assert.deepEqual(await page.locator('.question .verdict').allTextContents(), ['Unknown', 'Unknown', 'Unknown']);
  await photograph('stopped');
  await node.ended;
  const journal = await suanpan('journal', 'dump', '--data', data, '--from', sequenceBeforeActs + 1);
  assert.deepEqual([...journal.matchAll(/"op":"(?:act","act":")?(\w+)".*"key":1[,}]/g)].map(match => match[1]),
    ['set_limit', 'day_cut', 'night', 'freeze', 'set_name', 'set_name', 'set_velocity', 'unfreeze', 'release', 'release',
      'snapshot']);
  node = await serve('node', SETTINGS + new URL(node.url).port, node.key);
  await page.locator('.banner').waitFor({ state: 'detached' });
  await suanpan('keys', 'revoke', 'bob', '--data', data);
  await see(/Sign in.*revoked/);
}

run(startEmpty, showALateFeed, pay, askFiveQuestionsAtTheFirstScreen, agreeWithMetrics,
  askWhatAnOrderDidAndWhyItWasDeclined, readTheBooks, watchTheNights, actOnAnAccount, listTheActs, showBadNews,
  holdRoles, stayWithinBounds, stopAndReturn);
