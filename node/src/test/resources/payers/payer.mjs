// Pays orders until a file exists, repeats some of them, and prints their number.
// Arguments: the client's directory, the file, the receiving account, and the nodes.
import assert from "node:assert";
import {existsSync} from "node:fs";
import process from "node:process";
import {setTimeout} from "node:timers/promises";

const [directory, end, account, ...nodes] = process.argv.slice(2);
const {Client} = await import(`${directory}/suanpan.mjs`);
const client = new Client(nodes);
const shop = Number(account);

async function pay(order) {
    const legs = [
        {debit_account_id: 1, credit_account_id: shop, amount: 100},
        {debit_account_id: shop, credit_account_id: 2, amount: 1}];
    for (;;) {
        const {status, reason} = await client.pay({reference: `NODE-${order}`, ledger: 156, code: 1, legs});
        if (status === "succeeded") return;
        assert.notEqual(status, "declined", reason);
    }
}

let paid = 0;
while (!existsSync(end)) {
    await pay(paid++);
    await setTimeout(20);
}
for (let order = 0; order < paid; order += 10) await pay(order);
process.stdout.write(`${paid}\n`, () => process.exit(0));
