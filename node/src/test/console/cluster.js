// A cluster of three: a clerk works at a follower. Then, under load, the leader steps down, and the next one is killed.
const fs = require('node:fs');
const { click, confirm, fact, panel, photograph, run, search, see, signIn } = require('./browser');
const clerk = require('./clerk');
const { CHANNEL, MERCHANT, call, home, load, move, openAccounts, send, serve, suanpan, until } = require('./nodes');

const IDS = [0, 1, 2];
/** No other test uses these ports, for UDP or TCP. */
const BASE_PORT = 27900;
const WALLETS = 1000;
const memory = fs.mkdtempSync('/dev/shm/suanpan-console-');
process.on('exit', () => fs.rmSync(memory, { recursive: true }));
let members, watched, follower;

const leader = () => until('a leader', () =>
  Promise.any(members.map(member => call(member, '/health/leader').then(() => member))).catch(() => null));

async function start(page) {
  const key = await suanpan('keys', 'create', 'alice', '--role', 'operate', '--data', home);
  const ports = IDS.map(id => BASE_PORT + id); // the TCP ports are ten higher
  members = await Promise.all(IDS.map(id => serve(`member-${id}`, `
    ledger { accounts = 10000, transfers = 200000, holds = 1000 }
    keys.file = "${home}/keys"
    http.port = ${ports[id]}
    cluster { member-id = ${id}, timeouts = patient, aeron-dir = "${memory}/${id}", checkpoint-interval = 1 s }
    cluster.members = ${JSON.stringify(IDS.map(other => `localhost:${BASE_PORT + 10 * other}`))}
    cluster.http-addresses = ${JSON.stringify(ports.map(port => `http://127.0.0.1:${port}`))}`, key)));
  watched = await leader();
  await openAccounts(watched, WALLETS);
  await send(watched, move(CHANNEL, MERCHANT, 9940, { reference: 'ORDER-1' }));
  follower = members.find(member => member !== watched);
  await page.goto(`${follower.url}/console`);
  await signIn(key);
}

async function watchTheLoad() {
  watched = await leader();
  load(watched, WALLETS);
  await click('Overview', 'link');
  await see('Nothing if one machine fails');
  await see('equal on 3 of 3');
  await see(/in each second[0.]*[1-9]/, panel('Time to write to disk'));
}

async function stepDown(page) {
  await click('Members', 'link');
  await click('Snapshot and step-down: open the leader', 'link');
  await signIn(watched.key);
  await click('Take a snapshot');
  await confirm('All members will write', 'Started.');
  await see(/(Last snapshot[^F]+ago.*){3}/);
  await photograph('members');
  await click('Step down');
  await see('will leave and return as a follower');
  await until('the leader to agree', async () => { // it refuses while a follower is late
    await page.locator('dialog .primary').click();
    await see(/Started|Not done/, page.getByRole('status'));
    return page.getByText('Started.').isVisible();
  });
  await click('Close');
  await see(/The leader has stepped down|· Follower/);
  await see('· Follower');
  await click('Overview', 'link');
  await see('3 of 3', fact('Members up'));
}

async function failOver() {
  const killed = await until('another leader', async () => { // on a busy machine, the watched member can be elected again
    const found = await leader();
    if (found !== watched) return found;
    await call(watched, '/v1/cluster/step-down', {}).catch(() => {});
  });
  await until('the watched member', () => call(watched, '/health/ready').catch(() => null));
  killed.child.kill('SIGKILL');
  await killed.ended;
  await leader();
  await see('One more failure stops payments');
  await see('equal on 2 of 3');
  const before = await fact('CNY, each side').textContent();
  await until('payments after the failover', async () => await fact('CNY, each side').textContent() !== before);
  await search('ORDER-1');
  await see('Transfer 99.40 CNY Done');
  await click('Members', 'link');
  await see('No answer', panel(`Member ${members.indexOf(killed)}`));
  await photograph('failover', ['phone-light']);
}

async function readEvents() {
  await click('Events', 'link');
  await see(/The leader was asked to step down\s*alice/);
  await see('The book date is now 2026-11-11');
  await photograph('events');
  await click('Elections', 'link');
  await see(/^(?!.*The book date)(.*Member \d leads, in term \d+){3}/s, panel('Newest first'));
  await click('All', 'link');
}

async function disconnectInChinese(page) {
  await click('中文');
  await see('账务日已切换到 2026-11-11');
  await photograph('events-chinese', ['desktop-light', 'phone-light']);
  await page.locator('nav a[href="#overview"]').click();
  await see('再坏一台');
  await photograph('chinese');
  members.forEach(member => member.child.kill('SIGKILL'));
  await see('无法连接节点', page.getByRole('alert'));
  await photograph('disconnected', ['desktop-dark']);
}

run(start, ...clerk(() => follower, 'en'), watchTheLoad, stepDown, failOver, readEvents, disconnectInChinese);
