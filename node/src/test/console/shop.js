// A clerk at a standalone node, in each language.
const { run, signIn } = require('./browser');
const clerk = require('./clerk');
const { home, serve, suanpan } = require('./nodes');

let node;

async function start(page) {
  const key = await suanpan('keys', 'create', 'alice', '--role', 'operate', '--data', `${home}/node`);
  node = await serve('node', 'ledger { accounts = 1000, transfers = 16384, holds = 100 }\nhttp.port = 0', key);
  await page.goto(`${node.url}/console#orders`);
  await signIn(key);
}

run(start, ...clerk(() => node, 'en', ['desktop-light']), ...clerk(() => node, 'zh', ['phone-dark']));
