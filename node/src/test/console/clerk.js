// Work of a clerk: refunds, cancellations, statements and lists. Each round has its own accounts and book dates, and one language.
const assert = require('node:assert/strict');
const { default: zh } = require('../../../../gateway-adapter/http/src/main/resources/io/suanpan/http/console/zh.js');
const { click, fact, panel, photograph, see } = require('./browser');
const { GUARD, call, move, open, send, times } = require('./nodes');

const CHANGED = 'The amounts have changed. Read them again before you confirm.';
let round = 0;
let node, page, looks, isChinese, scope, CARD, SHOP, OTHER, FEES, YEN, DINAR, UNUSED, DAYS;

const t = (text, ...values) => (isChinese ? zh[text] ?? assert.fail(text) : text).replace(/{(\d)}/g, (_, i) => values[i]);
const dialog = () => page.getByRole('dialog');
const status = () => page.getByRole('status');
const effect = () => page.locator('#effect');
const box = label => page.getByRole('textbox', { name: t(label), exact: true });
const press = () => page.locator('dialog .primary').click();
const close = () => page.keyboard.press('Escape');
const visit = (place, parameters) => page.evaluate(hash => location.hash = hash, `#${place}?${new URLSearchParams(parameters)}`);
const cells = (table, title) => table.locator(`td[data-title="${t(title)}"]`).allTextContents();
const read = (path, parameters) => call(node, `${path}?${new URLSearchParams({ ...parameters, consistency: 'linearizable' })}`);
const orderOf = number => read(`/v1/orders/${number}`, { scope });

const pay = (number, amount, more) => ({ op: 'pay_order', scope, number, payer: CARD, payee: SHOP, amount, ...more });
const step = (op, order, number, more) => ({ op, scope, order_number: order, number, ...more });
const refund = (order, number, amount) => step('refund_order', order, number, { amount });
const cut = day => ({ op: 'day_cut', book_date: DAYS[day], flags: ['far_ahead'] });
const transfer = (from, to, amount, more) => move(from, to, amount, { id: crypto.randomUUID(), ...more });

/** Sends commands that must succeed, and waits until the page's member has them. */
async function book(...commands) {
  const answers = await send(node, commands.flat());
  assert.deepEqual(answers.filter(({ result }) => result !== 'ok'), []);
  await call(node, `/v1/accounts/${CARD}?min_sequence=${answers.at(-1).sequence}`);
}

async function openDialog(number, title) {
  await visit('order', { number, scope });
  await page.getByRole('heading', { name: number, exact: true }).waitFor();
  await click(t(title));
}

async function refuse(...sentences) {
  await press();
  await see(t('Not done: {0}', sentences.join(' ')), status());
}

async function finish() {
  await press();
  await see(t('Done.'), status());
  await close();
}

/** Second click of a double click, as late as the test wants it. */
async function clickAgain(button) {
  await button.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
}

/** Handles the next request that has some text in its body. */
async function intercept(text, handle) {
  let isArmed = true;
  await page.route('**/v1/commands', route => {
    const isMeant = isArmed && route.request().postData().includes(text);
    isArmed &&= !isMeant;
    return isMeant ? handle(route) : route.fallback();
  });
}

async function begin(theNode, thePage, language, theLooks) {
  [node, page, looks, isChinese, scope] = [theNode, thePage, theLooks, language === 'zh', `clerk-${++round}`];
  [CARD, SHOP, OTHER, FEES, YEN, DINAR, UNUSED] = times(7, i => 30000000 + 100 * round + i);
  DAYS = times(5, i => `2026-12-${10 * round + i}`);
  await book(cut(0), open(CARD, 1001), [SHOP, OTHER, FEES, UNUSED].map(id => open(id, 2001, { flags: GUARD })),
    open(YEN, 2001, { ledger: 392, flags: GUARD }), open(DINAR, 2001, { ledger: 414, flags: GUARD }),
    { op: 'set_name', account_id: SHOP, owner: '<b>Bakery' },
    { op: 'set_rule', rule: scope, fees: [{ credit_account_id: FEES, code: 2, rate_ppm: 100000 }] });
  await page.evaluate(chosen => localStorage.language = chosen, language);
  await page.reload();
}

async function hearWhyARefundIsRefused() {
  const shop = `${SHOP} <b>Bakery`;
  await book(pay('CAKE', 9900), refund('CAKE', 'R', 3333));
  await openDialog('CAKE', 'Refund this order');
  await box('Amount').fill('0');
  await see(isChinese ? '可退金额为 0.01 至 65.67 CNY。' : 'You can refund 0.01 to 65.67 CNY.', effect());
  await box('Amount').fill('70');
  await refuse(t('{0}.', t('More than can be refunded')), t('You can refund {0} to {1}.', '0.01', '65.67 CNY'));
  await photograph(`refused-${round}`, looks);
  await box('Amount').fill('20');
  await book({ op: 'freeze', account_id: SHOP, side: 'debit' });
  await refuse(t('Account {0} is frozen for debits.', shop));
  await book({ op: 'unfreeze', account_id: SHOP, side: 'debit' }, { op: 'freeze', account_id: CARD, side: 'credit' });
  await refuse(t('Account {0} is frozen for credits.', CARD));
  await book({ op: 'unfreeze', account_id: CARD, side: 'credit' }, transfer(SHOP, CARD, 5367));
  await refuse(t('Account {0} has too little money: {1}.', shop, '12.00 CNY'), t('You can refund {0} to {1}.', '0.01', '12.00 CNY'));
  await close();
  await see(t('The account of a payee or a fee is frozen'), panel(t('Timeline')));
  await click(t('Cancel this order'));
  await refuse(t('Account {0} has too little money: {1}.', shop, '12.00 CNY'));
  await close();
  assert.equal((await orderOf('CAKE')).refunded, 3333);

  // The first payee has enough, so the cause is the other one, and then the account of the fee.
  const payees = [SHOP, OTHER].map(account => ({ account, amount: 1000 }));
  await book(pay('CART', 2000, { payee: undefined, payees, rule: scope }), transfer(OTHER, CARD, 900));
  await openDialog('CART', 'Refund this order');
  await refuse(t('Account {0} has too little money: {1}.', OTHER, '0.00 CNY'));
  await book(transfer(CARD, OTHER, 5000), transfer(FEES, CARD, 150));
  await refuse(t('Account {0} has too little money: {1}.', FEES, '0.50 CNY'));
  await close();
}

async function typeAmounts() {
  const unclear = text => t('The separators in {0} are not clear. Write it like {1}.', text, '1,234.50 CNY');
  const ambiguous = (text, whole) => t('{0} can mean thousands or decimals. For thousands, write {1}.', text, whole);
  const tooFine = (text, least) => t('{0} has too many decimals. The smallest step is {1}.', text, least);
  const check = async (label, sentence, rows) => {
    for (const [typed, meaning] of rows) {
      await box(label).fill(typed);
      const [text, wanted] = [await effect().textContent(), /^[\d,.]+ [A-Z]+$/.test(meaning) ? sentence(meaning) : meaning];
      assert.ok(text.includes(wanted), `"${typed}" gives "${text}", not "${wanted}"`);
    }
  };
  await book(pay('FEAST', 500000));
  await openDialog('FEAST', 'Refund this order');
  await check('Amount', money => t('Order {0} will give back {1}, with its share of the fees. This tells no channel.', 'FEAST', money), [
    ...[' 1,234.50 ', '1.234,5', '1 234,50', '1\u202f234,50', '1’234.50', '１，２３４．５０', '1234。5', '¥1234.5', '￥ 1234.5', '1234.5元',
      '1,234.50 CNY', 'cny 1234,5'].map(typed => [typed, '1,234.50 CNY']),
    ['.5', '0.50 CNY'], ['5.', '5.00 CNY'], ['12,5', '12.50 CNY'], ['1,234,567', '1,234,567.00 CNY'], ['1,23,456.00', '123,456.00 CNY'],
    ['', t('Enter an amount.')], ['-5', t('An amount cannot be negative.')], ['(5)', t('An amount cannot be negative.')],
    ...['$5', '5 USD', '1e3', '1万', '10²', '0x10'].map(typed => [typed, t('Write the amount in digits, such as {0}.', '1,234.50 CNY')]),
    ...['12 50', '1,23,4', '1.2.3', '1,234,56', '.'].map(typed => [typed, unclear(typed)]),
    ['0.125', tooFine('0.125', '0.01 CNY')], ['1,0000', tooFine('1,0000', '0.01 CNY')],
    ['92233720368547758.08', t('The amount can be at most {0}.', '92,233,720,368,547,758.07 CNY')],
    ['1.500', ambiguous('1.500', 1500)], ['1,500', ambiguous('1,500', 1500)]]);
  await press();
  assert.equal(await status().textContent(), '', 'an ambiguous amount is not sent');
  await box('Amount').fill('１.２３４,５ 元');
  await finish();
  assert.equal((await orderOf('FEAST')).refunded, 123450);

  for (const [id, rows, minor] of [
    [YEN, [['1.500', ambiguous('1.500', 1500)], ['1.5', tooFine('1.5', '1 JPY')], ['¥1,500', '1,500 JPY']], 1500],
    [DINAR, [['1,500', ambiguous('1,500', 1500)], ['1,500.250', '1,500.250 KWD'], ['1.500', '1.500 KWD']], 1500]]) {
    await visit('account', { id });
    await see(String(id), page.locator('h1'));
    await click(t('Change credit limit'));
    await check('Credit limit', money => ` ${money}`, rows);
    await finish();
    assert.equal((await read(`/v1/accounts/${id}`)).credit_limit, minor);
  }
  await click(t('Change daily limits'));
  await box('Amount a day (0 = no limit)').fill('2 000,5');
  await check('Debits a day (0 = no limit)', null, [['1.5', t('Enter a whole number from 0 to {0}.', 2 ** 32 - 1)]]);
  await box('Debits a day (0 = no limit)').fill('1,000');
  await finish();
  await see(t('{0} of {1}', '0.000 KWD', '2,000.500 KWD'), fact(t('Daily amount')));
  await see(t('{0} of {1}', 0, '1,000'), fact(t('Daily debits')));
}

async function bookWhatIsShown() {
  const shown = (number, back, freed) => see(t(
    'Order {0} will give back {1} with all fees, and free {2}. You cannot undo this. It tells no channel.', number, `${back} CNY`,
    `${freed} CNY`), effect());
  await book(pay('STALE', 8637), pay('HOTEL', 5000, { capture: false }), pay('RACE', 1000), pay('LOST', 700));
  await openDialog('STALE', 'Cancel this order');
  await shown('STALE', '86.37', '0.00');
  await book(refund('STALE', 'R', 2000));
  await refuse(t(CHANGED));
  await shown('STALE', '66.37', '0.00');
  await page.keyboard.press('Enter');
  await clickAgain(page.locator('dialog .primary'));
  assert.equal(await status().textContent(), t('Not done: {0}', t(CHANGED)), 'neither confirms the new amount');
  assert.equal((await orderOf('STALE')).state, 'partly_refunded');
  await finish();
  assert.equal((await orderOf('STALE')).timeline.at(-1).amount, 6637);

  await openDialog('HOTEL', 'Cancel this order');
  await book(step('capture_order', 'HOTEL', 'C', { amount: 3000, final: false }));
  await refuse(t(CHANGED));
  await shown('HOTEL', '30.00', '20.00');
  await finish();

  await openDialog('RACE', 'Cancel this order');
  await intercept('cancel_order', route => book(refund('RACE', 'R', 400)).then(() => route.continue()));
  await refuse(t(CHANGED));
  assert.equal((await orderOf('RACE')).state, 'partly_refunded');
  await shown('RACE', '6.00', '0.00');
  await finish();

  await openDialog('LOST', 'Cancel this order');
  await intercept('cancel_order', route => route.fetch().then(() => route.abort()));
  await press();
  await see(t('The outcome is unknown. It is safe to send this again.'), status());
  await finish();
  await page.unrouteAll();

  const hold = transfer(OTHER, CARD, 3000, { op: 'hold' });
  await book(hold);
  await visit('account', { id: OTHER });
  await click(t('Release'));
  await see('30.00 CNY', effect());
  for (const [change, left] of [[{ op: 'capture', amount: 1000, final: false }, '20.00'], [{ op: 'increment', amount: 500 }, '25.00']]) {
    await book({ id: crypto.randomUUID(), hold_id: hold.id, ...change });
    await refuse(t(CHANGED));
    await see(`${left} CNY`, effect());
  }
  await finish();
  assert.equal((await read(`/v1/transfers/${hold.id}`)).status, 'released');
}

async function saveWholeAndKeepTheConfirmation() {
  const names = async () => send(node, { op: 'lookup_name', account_id: OTHER }).then(({ name, owner }) => [name, owner]);
  await visit('account', { id: OTHER });
  await click(t('Change name'));
  await box('Name').fill('Till');
  await box('Owner').fill('店'.repeat(22));
  await see(t('{0}: {1}', t('Owner'), t('The text is too long. It can have 64 Latin letters, or 21 Chinese characters.')), effect());
  await box('Owner').fill('Florist');
  // The ledger declines the owner.
  await intercept('"owner"', route =>
    route.continue({ postData: route.request().postData().replace(`${OTHER},"owner"`, '999,"owner"') }));
  await refuse(t('The account does not exist'));
  assert.deepEqual(await names(), [null, null]);
  await page.unrouteAll();
  await press();
  await see(t('Done.'), status());
  await page.keyboard.press('Enter');
  await clickAgain(dialog().getByRole('button', { name: t('Close') }));
  assert.ok(await status().isVisible(), 'the confirmation stays');
  await click(t('Close'));
  await dialog().waitFor({ state: 'hidden' });
  assert.deepEqual(await names(), ['Till', 'Florist']);
}

/** Each date has more rows than one read of the search for its end. No posting has the date 3. */
async function tradeForDays() {
  const noise = (amount, rows = 230) => times(rows, () => transfer(CARD, SHOP, amount));
  await book(pay('OLD', 4000, { rule: scope }), pay('WHOLE', 900), pay('UNDONE', 800),
    pay('TWO', 6000, { capture: false, rule: scope }), noise(1));
  await book(cut(1), noise(2, 110), refund('OLD', 'R1', 1000), refund('WHOLE', 'R', 900), refund('UNDONE', 'R', 100),
    step('fail_refund', 'UNDONE', 'R'), step('capture_order', 'TWO', 'C1', { amount: 1000, final: false }),
    step('capture_order', 'TWO', 'C2', { amount: 2000, final: false }), pay('NEW', 300), refund('OLD', 'R2', 250));
  await book(cut(2), refund('OLD', 'R3', 500), refund('NEW', 'R', 100), { op: 'cancel_order', scope, number: 'TWO' }, noise(3), cut(4));
  await see(DAYS[4], page.locator('footer'));
}

async function show(fields) {
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(t(label), { exact: true }).fill(String(value));
  await click(t('Show'));
}

async function readAStatement() {
  const statement = panel(t('Statement'));
  const figure = minor => (minor / 100).toLocaleString('en', { minimumFractionDigits: 2 });
  const closed = await Promise.all(DAYS.slice(0, 4).map(date => read(`/v1/accounts/${SHOP}/balances-at`, { book_date: date })));
  await visit('account', { id: SHOP });
  await see(t('The book date {0} is still open, so the closing balance can change.', DAYS[4]), statement);
  for (const [from, to] of [[0, 0], [1, 2], [3, 3], [1, 1]]) {
    await show({ 'From date': DAYS[from], 'To date': DAYS[to] });
    const [before, last] = [closed[from - 1] ?? { debits_posted: 0, credits_posted: 0 }, closed[to]];
    const balance = sums => sums.credits_posted ? t('{0} Cr', figure(sums.credits_posted - sums.debits_posted)) : '0.00';
    await see(t('Opening balance') + balance(before) + t('Debits in the period') + figure(last.debits_posted - before.debits_posted)
      + t('Credits in the period') + figure(last.credits_posted - before.credits_posted) + t('Closing balance') + balance(last), statement);
  }
  await see('OLD R1', statement);
  assert.deepEqual([...new Set(await cells(statement, 'Order, payout or id'))].slice(0, 6),
    ['OLD R2', 'NEW', 'TWO', 'UNDONE R', 'WHOLE R', 'OLD R1']);
  await photograph(`statement-${round}`, looks);
  const dates = [];
  for (const next = statement.getByRole('button', { name: t('Next page') }); ;) {
    const numbers = await cells(statement, 'Order, payout or id');
    dates.push(...await cells(statement, 'Book date'));
    if (await next.isDisabled()) break;
    await next.click();
    await statement.locator('tbody', { hasNotText: numbers.at(-1) }).waitFor();
  }
  const { transfers } = await read(`/v1/accounts/${SHOP}/transfers`);
  assert.deepEqual(dates, transfers.map(row => row.book_date).filter(date => date === DAYS[1]));

  // A node without a history, which has forgotten the start of the period.
  const { timestamp } = transfers.findLast(row => row.book_date === DAYS[1]);
  await page.route('**/transfers?*', route => route.fetch()
    .then(async response => route.fulfill({ json: { ...await response.json(), truncated_at: timestamp } })).catch(() => {}));
  await click(t('Refresh'));
  await see(t('Unknown'), fact(t('Opening balance')));
  assert.match(await fact(t('Closing balance')).textContent(), /\d/);
  await page.unrouteAll({ behavior: 'ignoreErrors' });

  await visit('account', { id: FEES, from_date: DAYS[1], to_date: DAYS[1] });
  await see(String(FEES), page.locator('h1'));
  await see('OLD R1', statement);
  assert.deepEqual(await cells(statement, 'Order, payout or id'), ['OLD R2', 'TWO', 'TWO', 'OLD R1']);
  await click('TWO', 'link');
  await see(/60.00 CNY.*TWO/, page.locator('main:has(h2.sum)'));
  await page.goBack();
  await show({ 'From date': DAYS[2] });
  await see(t('The dates are in the wrong order: {0} is after {1}.', DAYS[2], DAYS[1]), statement);
  await show({ 'From date': DAYS[3], 'To date': '' });
  await see(t('The last posting of account {0} has the book date {1}.', FEES, DAYS[2]), statement);
}

async function findRefundsOfADate() {
  const list = panel(t('Newest first'));
  await visit('orders', { account: SHOP, state: 'refunded', from_date: DAYS[1], to_date: DAYS[1] });
  await see(t('These dates are those of the payments. To find what was refunded on them, choose the dates of refunds.'), list);
  await page.getByLabel(t('State')).selectOption('');
  await page.getByLabel(t('Dates of')).selectOption('refund');
  for (const account of [SHOP, '']) {
    for (const [day, refunds] of [[1, ['OLD 12.50', 'WHOLE 9.00']], [2, ['NEW 1.00', 'OLD 5.00', 'TWO 30.00']]]) {
      await show({ 'Account': account, 'From date': DAYS[day], 'To date': DAYS[day] });
      await see(DAYS[day], list.locator(`td[data-title="${t('Refunded on')}"]`));
      const amounts = await cells(list, 'Of it in these dates');
      assert.deepEqual((await cells(list, 'Order')).map((number, i) => `${number} ${amounts[i]}`).sort(), refunds);
    }
  }
  await photograph(`refunds-${round}`, looks);

  // The first order has refunds on both pages.
  await book(times(26, i => pay(`MANY-${i}`, 200, { payee: OTHER })), refund('MANY-0', 'R0', 1),
    times(26, i => refund(`MANY-${25 - i}`, 'R', 2)));
  await show({ 'Account': OTHER, 'From date': DAYS[4], 'To date': '' });
  await see('MANY-24', list);
  assert.deepEqual(await cells(list, 'Of it in these dates'), ['0.03', ...times(24, () => '0.02')]);
  await click(t('Next page'));
  await see('MANY-25', list);
  assert.deepEqual(await cells(list, 'Order'), ['MANY-25']);
}

async function hearWhyAListIsEmpty() {
  for (const by of ['', 'refund']) {
    for (const [parameters, ...cause] of [
      [{ account: 999 }, 'There is no account {0}.', 999],
      [{ account: '<b>shop' }, 'There is no account {0}.', '<b>shop'],
      [{ account: ` ${UNUSED} ` }, 'Account {0} has never had a posting.', UNUSED],
      [{ account: SHOP, to_date: '2025-12-11' }, 'The first posting of account {0} has the book date {1}.', SHOP, DAYS[0]],
      [{ account: SHOP, from_date: DAYS[3] }, 'The last posting of account {0} has the book date {1}.', SHOP, DAYS[2]],
      [{ from_date: DAYS[2], to_date: DAYS[1] }, 'The dates are in the wrong order: {0} is after {1}.', DAYS[2], DAYS[1]],
      [{ from_date: '2062-12-11' }, '{0} has not begun. The book date is {1}.', '2062-12-11', DAYS[4]],
      [{ to_date: '0026-12-11' }, '{0} is not a date from 1970-01-02 to 9999-12-31.', '0026-12-11'],
      [{ to_date: '2025-12-11' }, 'The book dates begin after {0}.', '2025-12-11']]) {
      await visit('orders', { ...parameters, by });
      await see(t(...cause), page.locator('main'));
    }
  }
  await visit('orders', { account: SHOP, state: 'disputed' });
  await page.getByText(t('None was found.')).waitFor();
  assert.equal(await page.locator('main .warn').count(), 0, 'a list can be empty without a fault');
  await visit('merchant', { id: SHOP, before: DAYS[1] });
  await see(t('No payouts before {0}.', DAYS[1]));
  await visit('books', { codes: 4711 });
  await see(t('No account has one of these codes.'));
}

async function serveSellersOfACart() {
  const [books, toys, booksFees, card] = times(4, i => UNUSED + 10 + i);
  const [rule, notice] = [`books-${round}`, `<b>CB ${round}&`];
  const figure = (table, title) => cells(table, title).then(texts => texts.join(' | '));
  await book([books, toys, booksFees].map(id => open(id, 2001, { flags: GUARD })), open(card, 1001),
    { op: 'set_rule', rule, fees: [{ credit_account_id: booksFees, code: 2, rate_ppm: 50000 }] },
    pay('MARKET', 44000, { payer: card, payee: undefined, rule: scope,
      payees: [{ account: books, amount: 4000, rule }, { account: toys, amount: 40000 }] }),
    step('refund_order', 'MARKET', 'R', { amount: 10000, payee: toys }),
    step('dispute_order', 'MARKET', 'D', { amount: 1000, payee: books, channel: card, channel_number: notice }));
  await page.route('**/v1/hot-accounts*', route => route.fulfill({ json: { postings: 0, accounts: [] } }), { times: 1 });
  await visit('search', { q: notice });
  await see(t('Nothing found'));
  await box('Account of the channel').fill(` ${card}`);
  await page.keyboard.press('Enter');
  await see(`${t('Channel’s number')} ${notice} (${card})`, panel(t('Timeline')));
  const sellers = page.getByRole('group', { name: t('Payees'), exact: true });
  assert.deepEqual(await Promise.all(['Fee rule', 'Fees', 'Refunded', 'Disputed', 'Keeps'].map(title => figure(sellers, title))),
    [`${rule} ${t('version {0}', 1)} | ${scope} ${t('version {0}', 1)}`, '2.00 | 40.00', '0.00 | 100.00', '10.00 | 0.00', '28.00 | 270.00']);
  await photograph(`cart-${round}`, looks);

  await visit('orders', { account: books });
  await see(t('Cart of {0} payees', 2));
  assert.deepEqual(await Promise.all(['Amount', 'Refunded', 'Disputes', 'Keeps', 'Payee'].map(title => figure(page, title))),
    ['40.00 CNY', '–', '10.00', '28.00', String(books)]);
  await visit('search', { q: notice }); // the browser now knows the channel
  await see('MARKET', fact(t('Order')));
  await visit('orders', { state: 'disputed' });
  await see(t('and {0} more', 1));
  assert.equal((await cells(page, 'Order'))[0], 'MARKET');

  // Only the account of the fee of one seller's own rule lacks money.
  await book(transfer(booksFees, card, 200), [books, toys].map(seller => transfer(card, seller, 5000)), transfer(card, FEES, 10000));
  await openDialog('MARKET', 'Refund this order');
  await see(t('All payees share it, by what is left of their parts.'), effect());
  await refuse(t('Account {0} has too little money: {1}.', booksFees, '0.00 CNY'));
  await box('Amount').fill('33');
  await book(transfer(card, booksFees, 200));
  await finish();
  await visit('orders', { account: books, by: 'refund' });
  await see(t('Of it in these dates'));
  assert.equal(await figure(page, 'Of it in these dates'), '3.00');
}

/** Steps of one round. The node is a function, because a step before has started it. */
module.exports = (nodeOf, language, theLooks = []) => [
  function beginARound(thePage) { return begin(nodeOf(), thePage, language, theLooks); },
  hearWhyARefundIsRefused, typeAmounts, bookWhatIsShown, saveWholeAndKeepTheConfirmation, tradeForDays, readAStatement,
  findRefundsOfADate, hearWhyAListIsEmpty, serveSellersOfACart];
