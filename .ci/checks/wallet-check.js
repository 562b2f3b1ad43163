// The customer of .ci/checks/wallet-check.
const assert = require('node:assert/strict');
const { chromium } = require('playwright-core');

const [executablePath, url, nodePid, out] = process.argv.slice(2);
const DESKTOP = { width: 1040, height: 640 };
let page;

/** Clicks, waits for the next page, and returns the request that the browser has sent. */
async function click(name, role = 'button') {
  const [request] = await Promise.all([page.waitForRequest(sent => sent.isNavigationRequest()), page.waitForEvent('load'),
    page.getByRole(role, { name, exact: true }).click()]);
  return request;
}

async function move(name, amount) {
  await page.getByLabel('Amount in yuan').fill(amount);
  return click(name);
}

/** Sends a form again, as a double click or an old tab does, and returns the next page. */
async function resend(request, change = form => form) {
  const response = await page.request.post(request.url(), { form: change(request.postDataJSON()) });
  assert.equal(response.status(), 200);
  return response.text();
}

/** Compares the available balance, the frozen amount, the shop's income and the fees. */
async function expectMoney(expected) {
  assert.equal((await page.locator('[data-money]').allTextContents()).join(' ').replaceAll('¥', ''), expected);
}

async function photograph(name) {
  for (const [suffix, size] of [['-phone', { width: 375, height: 667 }], ['', DESKTOP]]) {
    await page.setViewportSize(size);
    await page.screenshot({ path: `${out}/${name}${suffix}.png`, fullPage: true });
    assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), `${name}${suffix} is too wide`);
  }
}

async function shop() {
  const declined = await click('Pay Longjing tea');
  assert.match(await page.getByRole('status').textContent(), /balance is too low/);
  await expectMoney('0.00 0.00 0.00 0.00');
  const topUp = await move('Top up', '500');
  await resend(topUp);
  assert.match(await resend(topUp, form => ({ ...form, amount: '-1' })), /amount: must be 0.01/);
  assert.match(await resend(declined), /Your order is paid/);
  await resend(declined);
  await click('Pay Two porcelain cups');
  await expectMoney('312.00 0.00 186.88 1.12');
  await resend(await click('Refund Two porcelain cups'));
  await expectMoney('432.00 0.00 67.60 0.40');
}

async function withdraw() {
  await move('Withdraw', '50.50');
  const rejected = await click('Bank rejects');
  await resend(await move('Withdraw', '100'));
  await expectMoney('332.00 100.00 67.60 0.40');
  await photograph('wallet');
  assert.match(await resend(rejected, form => ({ ...form, paid: 'true' })), /already rejected/);
  await click('Bank pays');
  await expectMoney('332.00 0.00 67.60 0.40');
}

async function pauseTheNode() {
  process.kill(nodePid, 'SIGSTOP');
  await move('Top up', '8');
  process.kill(nodePid, 'SIGCONT');
  await page.screenshot({ path: `${out}/unknown.png` });
  await click('Ask again');
  await expectMoney('340.00 0.00 67.60 0.40');
}

async function readStatement() {
  const lines = () => page.locator('tbody tr').evaluateAll(
    rows => rows.map(row => [1, 3, 4].map(cell => row.cells[cell].textContent).join(' ').replaceAll('¥', '')));
  await click('Statement', 'link');
  await photograph('statement');
  assert.deepEqual(await lines(), ['Top-up +8.00 340.00', 'Withdrawal −100.00 332.00', 'Withdrawal returned +50.50 432.00',
    'Withdrawal −50.50 381.50', 'Refund +120.00 432.00', 'Payment −120.00 312.00']);
  await click('Older lines', 'link');
  assert.deepEqual(await lines(), ['Payment −68.00 432.00', 'Top-up +500.00 500.00']);
}

(async () => {
  const browser = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
  try {
    page = await browser.newPage({ viewport: DESKTOP, locale: 'en' });
    page.setDefaultTimeout(60_000);
    assert.equal((await page.goto(url)).status(), 200);
    await shop();
    await withdraw();
    await pauseTheNode();
    await readStatement();
  } finally {
    await browser.close();
  }
})();
