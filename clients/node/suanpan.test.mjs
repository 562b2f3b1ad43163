// Tests of suanpan.mjs against a real node, which ScriptClientsTest of the module node starts and kills.
//
//     node suanpan.test.mjs NODE UNSTEADY_ADDRESS_OF_THE_NODE RUN
//
// RUN is a number. Its accounts and orders are new.

import assert from "node:assert/strict";
import {randomUUID} from "node:crypto";
import dns from "node:dns";
import {readFileSync} from "node:fs";
import http from "node:http";
import {createServer} from "node:net";
import {test} from "node:test";
import {Client} from "./suanpan.mjs";

const [NODE, UNSTEADY, RUN] = process.argv.slice(2);
const CNY = 156;
const [CHANNEL, WALLET, MERCHANT, FEES, RICH, PAYER, SHOP] = [1, 2, 3, 4, 5, 6, 7].map(n => RUN * 100 + n);
const deadlineMs = 300_000; // only a hang reaches it
const client = new Client(NODE, {deadlineMs});

function order(number) {
    return `ORDER-${RUN}-${number}`;
}

async function metric(name) {
    const page = await (await fetch(`${NODE}/metrics`)).text();
    return Number(page.split("\n").find(line => line.startsWith(`${name} `)).slice(name.length));
}

function pay(from, members) {
    const key = members && "reference" in members ? {} : {id: randomUUID()};
    return from.transfer({...key, debit_account_id: CHANNEL, credit_account_id: MERCHANT, amount: 1, ledger: CNY, code: 1, ...members});
}

async function all(rows) {
    const read = [];
    for await (const row of rows) {
        read.push(row);
    }
    return read;
}

test("it stops when the books lack what it has seen", async () => {
    await client.openAccount({id: CHANNEL, ledger: CNY, code: 1}); // books get their identity with their first command
    const first = new Client(NODE, {deadlineMs});
    const {answer} = await first.lookupAccount({id: 1});
    const [identity, sequence, timestamp] = first.seen.split("-");
    assert.deepEqual([/[^0]/.test(identity), BigInt(sequence), BigInt(timestamp)], [true, answer.sequence, answer.timestamp]);
    assert.ok((await new Client(NODE, {deadlineMs, seen: first.seen}).lookupAccount({id: 1})).answer);
    for (const [seen, cause] of [[`${identity}-${2n ** 60n}-${timestamp}`, /have gone back/], [`2-${sequence}-${timestamp}`, /are foreign/]]) {
        const stopped = new Client(NODE, {deadlineMs, seen});
        const {status, text} = await pay(stopped, {reference: order("stopped")});
        assert.equal(status, "unknown");
        assert.match(text, cause);
        assert.match(stopped.stopReason, cause);
        await assert.rejects(stopped.search(order("stopped")), cause);
    }
    assert.deepEqual(await first.search(order("stopped")), []);
    assert.throws(() => new Client(NODE, {seen: "1\r\n"}), /seen/);
});

test("everyday calls", async () => {
    for (const id of [CHANNEL, WALLET, MERCHANT, FEES, RICH, PAYER, SHOP]) {
        await client.execute("open_account", {id, ledger: CNY, code: 1, flags: id === CHANNEL ? [] : ["debits_must_not_exceed_credits"]});
    }
    await pay(client, {credit_account_id: WALLET, amount: 20_000});
    const members = {reference: order(1), ledger: CNY, code: 1, legs: [
        {debit_account_id: WALLET, credit_account_id: MERCHANT, amount: 10_000},
        {debit_account_id: MERCHANT, credit_account_id: FEES, amount: 60}]};
    const paid = await client.pay(members);
    const again = await client.pay(members);
    assert.deepEqual([paid.status, again.status, again.reason], ["succeeded", "succeeded", "exists"]);
    await client.refund({reference: order(1), original_id: paid.id, amount: 3_000});
    for (const end of ["capture", "release"]) {
        const hold = await client.hold({reference: order(end), debit_account_id: WALLET, credit_account_id: CHANNEL,
            amount: 5_000, ledger: CNY, code: 11, timeout_s: 86_400});
        assert.equal((await client[end]({reference: order(end), hold_id: hold.id})).status, "succeeded");
    }
    assert.equal((await client.account(WALLET)).available, 8_000n);
    assert.equal(await client.account(99), null);
    assert.deepEqual((await all(client.statement(WALLET, {newestFirst: true}))).map(row => [row.kind, row.amount]), [
        ["release", 5_000n], ["hold", 5_000n], ["capture", 5_000n], ["hold", 5_000n], ["refund", 3_000n], ["transfer", 10_000n],
        ["transfer", 20_000n]]);
});

test("the life of an order", async () => {
    const [scope, shop, amount] = [`shop-${RUN}`, 2n ** 61n + BigInt(RUN), 2n ** 53n + 1n];
    await client.openAccount({id: shop, ledger: CNY, code: 1});
    const metadata = {amount: "007", fee: "none"};
    const step = {scope, order_number: "1", number: "S"};
    const outcomes = await Promise.all([
        client.payOrder({scope, number: "1", payer: CHANNEL, payees: [{account: shop, amount}], amount, capture: false, metadata}),
        client.captureOrder(step), client.refundOrder({...step, amount: 1}), client.disputeOrder(step),
        client.closeDispute({...step, outcome: "won"}), client.cancelOrder({scope, number: "1"})]);
    assert.deepEqual(outcomes.map(one => one.order.state),
        ["authorized", "paid", "partly_refunded", "disputed", "partly_refunded", "cancelled"]);
    const read = await client.order("1", {scope});
    assert.deepEqual([read.captured, read.fee, read.payees, read.metadata, read.timeline[0].amount],
        [amount, 0n, [{account: String(shop), amount, reserved: 0n, captured: amount, fee: 0n, refunded: amount, fee_refunded: 0n,
            disputed: 0n, charged_back: 0n, kept: 0n}], metadata, amount]);
    assert.equal(await client.order("1"), null);
    await assert.rejects(client.order("1", {shop: scope}), /shop: is not understood/);
    await assert.rejects(client.hold({__proto__: {timeout_s: 5}, id: 1}), /timeout_s: must be an own/);
    assert.throws(() => new Client(NODE, {Seen: "1-1-1"}), /Seen: is not understood/);
    await assert.rejects(client.order("1", {Scope: scope}), /Scope: is not understood/);
    await assert.rejects(all(client.orders(shop, {from_date: "2026-01-01"})), /from_date: .*fromDate/);
    await assert.rejects(all(client.orders(shop, "paid")), /options: /);
    await assert.rejects(all(client.statement(shop, {newest_first: true})), /newestFirst/);
    await assert.rejects(client.cancelOrder({__proto__: {scope}, number: "1"}), /scope: must be an own/);
});

test("facts of the channel, and lists", async () => {
    const [scope, shop] = [`facts-${RUN}`, 7700 + Number(RUN)];
    await client.openAccount({id: shop, ledger: CNY, code: 1});
    const sale = {scope, number: "1", payer: CHANNEL, payee: shop, amount: 100};
    const step = {scope, order_number: "1", number: "S"};
    const outcomes = await Promise.all([
        client.payOrder({...sale, capture: false}), client.raiseOrder({...step, amount: 5}), client.failOrder({scope, number: "1"}),
        client.payOrder({...sale, capture: false}), client.payOrder({...sale, attempt: 2}), client.refundOrder(step),
        client.failRefund(step), client.refundOrder(step)]);
    assert.deepEqual(outcomes.flatMap((one, i) => one.status === "succeeded" ? [] : [i]), [3, 7]);
    assert.match(outcomes.at(-1).text, /the next attempt is 2/);
    assert.match((await client.cancelOrder({number: scope})).text, /no order was there/);
    await Promise.all(Array.from({length: 120}, (_, n) => client.payOrder({...sale, number: `N${n}`})));
    await client.refundOrder({...step, attempt: 2, amount: 30});
    const list = async (...options) => {
        const orders = [];
        for await (const one of client.orders(...options)) {
            orders.push(`${one.number} ${one.kept}`);
        }
        return orders;
    };
    assert.equal(new Set(await list(shop)).size, 121);
    assert.deepEqual(await list(shop, {state: "partly_refunded"}), ["1 70"]);
    await client.dayCut({book_date: "2020-01-01", flags: ["far_ahead"]});
    assert.deepEqual(await list(shop, {fromDate: "2999-01-01"}), []);
    await assert.rejects(list(shop + 100), /no account/);
});

test("a cart with own rules is found by its channel", async () => {
    const [rule, big] = [`cart-${RUN}`, 2n ** 54n + 2n];
    const [card, books, toys] = [0n, 1n, 2n].map(i => 2n ** 59n + 10n * BigInt(RUN) + i);
    await Promise.all([card, books, toys].map(id => client.openAccount({id, ledger: CNY, code: 1})));
    await client.setRule({rule, fees: [{credit_account_id: card, code: 2, fixed: 1}]});
    const paid = await client.payOrder({number: rule, scope: rule, payer: card, amount: big + 5n, channel: card, channel_number: "007",
        payees: [{account: books, amount: big, rule}, {account: toys, amount: 5}]});
    assert.deepEqual(paid.order.payees.map(one => [one.account, one.kept, one.rule]),
        [[String(books), big - 1n, rule], [String(toys), 5n, undefined]]);
    const [event] = (await client.orderByChannel(card, "007")).timeline;
    assert.deepEqual([event.channel, event.channel_number], [String(card), "007"]);
    assert.equal(await client.orderByChannel(card, "7"), null);
    await assert.rejects(client.orderByChannel(card, 7), /channel_number: must be valid text/);
    await client.disputeOrder({order_number: rule, scope: rule, number: "D", payee: toys});
    assert.ok((await all(client.disputedOrders())).some(one => one.number === rule));
});

test("a decline is reported only if it is certain", async context => {
    const answers = [];
    const {address} = await proxy(context, response => response.writeHead(answers[0][0]).end(JSON.stringify(answers.shift()[1])));
    for (const row of readFileSync(new URL("../outcomes.table", import.meta.url), "utf8").match(/^\w.*/gm)) {
        const [op, result, ...statuses] = row.split(/ +/);
        const last = result === "bad_input" ? [400, {applied: "no"}] : [200, [{op, result, sequence: 1, detail: "do"}]];
        answers.push(last, [502, {}], last);
        for (const status of statuses) {
            const outcome = await new Client(address, {deadlineMs}).execute(op, {id: 1, number: "1"}).catch(() => ({status: "error"}));
            assert.equal(outcome.status, status, row);
            if (op.endsWith("_order") && /attempt|must_be|ambiguous/.test(result)) {
                assert.equal(outcome.text, `${result}: do`);
            }
        }
    }
});

test("a decline says why, and leaves room for another attempt", async () => {
    const members = {reference: order(2), debit_account_id: PAYER, amount: 300};
    await pay(client, {credit_account_id: PAYER, amount: 100});
    for (const {status, reason, answer} of [await pay(client, members), await pay(client, members)]) {
        assert.deepEqual([status, reason, answer.amount, answer.available], ["declined", "exceeds_credits", 300n, 100n]);
    }
    await pay(client, {credit_account_id: PAYER, amount: 500});
    assert.equal((await pay(client, {...members, attempt: 2})).status, "succeeded");
    assert.equal((await pay(client, {...members, attempt: 3})).reason, "previous_attempt_not_declined");
});

test("a long statement has each row once while payments arrive", async () => {
    const account = CHANNEL + 60;
    const upTo = length => Array.from({length}, (_, n) => n + 1);
    let count = 0; // the amount of a payment is its number
    await client.execute("open_account", {id: account, ledger: CNY, code: 1});
    while (count < 10_000) {
        const legs = upTo(250).map(() => ({debit_account_id: CHANNEL, credit_account_id: account, amount: ++count}));
        await client.pay({id: randomUUID(), ledger: CNY, code: 1, legs});
    }
    for (const newestFirst of [true, false]) {
        const amounts = [];
        for await (const row of client.statement(account, {newestFirst})) {
            if (amounts.push(Number(row.amount)) % 900 === 0) {
                await pay(client, {credit_account_id: account, amount: ++count});
            }
        }
        assert.deepEqual(amounts, newestFirst ? upTo(10_000).reverse() : upTo(count));
    }
});

test("calls of operators and all reads", async () => {
    const account_id = CHANNEL + 70;
    await client.openAccount({id: account_id, ledger: CNY, code: 1, flags: ["debits_must_not_exceed_credits"]});
    await client.setLimit({account_id, credit_limit: 100});
    await client.freeze({account_id, side: "debit"});
    assert.equal((await pay(client, {debit_account_id: account_id})).reason, "debit_account_frozen");
    await client.unfreeze({account_id, side: "debit"});
    const hold = await client.hold({reference: order("TIP"), debit_account_id: account_id, credit_account_id: CHANNEL, amount: 10,
        ledger: CNY, code: 1});
    await client.increment({id: randomUUID(), hold_id: hold.id, amount: 5});
    assert.equal((await client.lookupTransfer({id: hold.id})).answer.remaining, 15n);
    assert.equal((await client.reverse({id: randomUUID(), original_id: hold.id})).answer.reversed, "hold");
    await client.dayCut({book_date: "2020-01-01", flags: ["far_ahead"]});
    await client.setVelocity({account_id, max_debit_amount: 7});
    assert.equal((await pay(client, {debit_account_id: account_id, amount: 8})).reason, "exceeds_velocity_amount");
    assert.equal((await client.lookupAccount({id: account_id})).answer.available, 100n);
    const later = (await client.accountTransfers({account_id, from: hold.answer.timestamp + 1n})).answer.transfers;
    assert.deepEqual(later.map(row => row.kind), ["increment", "reverse"]);
    assert.equal((await client.accountBalances({account_id, limit: 1})).answer.balances[0].debits_pending, 10n);
    assert.deepEqual((await client.search(order("TIP"))).map(record => record.id), [hold.id]);
    assert.equal((await client.dayCut({book_date: "1970-01-01"})).reason, "book_date_must_advance");
    assert.equal((await client.balancesAt({account_id, book_date: "2999-01-01"})).reason, "book_date_not_closed");
    assert.equal((await client.trialBalance()).answer.rows[0].ledger, CNY);
});

test("fees by rule", async () => {
    const [rule, account] = [`rule-${RUN}`, CHANNEL + 80];
    const fees = [{credit_account_id: account, code: 2, rate_ppm: 6000, rounding: "half_up", bands: [{from: 2n ** 60n, fixed: 1n}]}];
    await client.openAccount({id: account, ledger: CNY, code: 4});
    assert.equal((await client.setRule({rule, fees})).answer.version, 1n);
    assert.deepEqual((await client.lookupRule({rule})).answer.fees, fees);
    const members = {reference: order("FEE"), rule, debit_account_id: CHANNEL, credit_account_id: MERCHANT, amount: 10_000, ledger: CNY, code: 1};
    const dry = await Promise.all([1, 2].map(() => client.pay({...members, dry_run: true})));
    assert.deepEqual(dry.map(({reason, answer}) => [reason, answer.dry_run]), [["ok", true], ["ok", true]]);
    const {id, reason, answer} = await client.pay(members);
    assert.deepEqual([reason, answer.legs.map(leg => leg.amount)], ["ok", [10_000n, 60n]]);
    await Promise.all([3333, 3333, 3334].map(amount => client.refund({id: randomUUID(), original_id: id, amount, fees: "proportional"})));
    assert.deepEqual((await client.lookupTransfer({id})).answer.legs.map(leg => leg.refunded), [10_000n, 60n]);
    assert.equal((await all(client.statement(account)))[0].reference, order("FEE"));
    const holds = await client.pay({id: randomUUID(), ledger: CNY, code: 1,
        legs: [1, 2].map(amount => ({op: "hold", debit_account_id: CHANNEL, credit_account_id: MERCHANT, amount}))});
    assert.deepEqual((await client.capture({id: randomUUID(), hold_id: holds.id, whole: true})).answer.legs.map(leg => leg.amount), [1n, 2n]);
    await client.setName({account_id: account, owner: "茶馆"});
    assert.equal((await client.lookupName({account_id: account})).answer.owner, "茶馆");
});

/** Starts a server that has the commands of each request. It ends with the test. */
async function proxy(context, answer) {
    const requests = [];
    const server = http.createServer(async (request, response) => {
        requests.push(JSON.parse(Buffer.concat(await request.toArray()).toString() || "null"));
        answer(response, requests.length, requests.at(-1));
    });
    await new Promise(resolve => server.listen(0, "127.0.0.1", resolve));
    context.after(() => server.close().closeAllConnections());
    return {address: `http://127.0.0.1:${server.address().port}`, requests};
}

const RESULT = JSON.stringify([{result: "ok", sequence: 1}]);

test("an inexact value is not sent", async context => {
    const {address, requests} = await proxy(context, response => response.end(RESULT));
    const careful = new Client(address, {deadlineMs: Infinity});
    const withGetter = new class { original_id = 1; get amount() { return 5; } }();
    for (const members of [{amount: () => 5}, {reference: "A\ud800"}, {reference: Buffer.from("A")}, {op: "transfer"}, withGetter]) {
        await assert.rejects(careful.refund(Object.assign(members, {id: 1})), TypeError);
    }
    for (const value of [2 ** 60, 1.5, undefined, [1], "1/balances?"]) {
        await assert.rejects(all(careful.statement(value)), TypeError);
    }
    for (const value of [undefined, {}, "A\ud800"]) {
        await assert.rejects(careful.search(value), TypeError);
    }
    assert.deepEqual(requests, []);
    assert.equal((await pay(careful)).status, "succeeded");
});

test("a call without an idempotency key is not sent", async context => {
    const {address, requests} = await proxy(context, response => response.end(RESULT));
    const careful = new Client(address, {deadlineMs});
    for (const op of "transfer hold capture release increment refund reverse pay entry".split(" ")) {
        for (const members of [{}, {reference: ""}, {id: null}, {attempt: 2}, {dry_run: true}]) {
            await assert.rejects(careful.execute(op, {amount: 1, ...members}), /^TypeError: .* needs a reference or an id/);
        }
    }
    for (const op of "pay_order capture_order refund_order raise_order cancel_order dispute_order close_dispute fail_order fail_refund".split(" ")) {
        await assert.rejects(careful.execute(op, {order_number: "1"}), /^TypeError: .* needs a number/);
    }
    assert.deepEqual(requests, []);
});

test("an answer that never ends is given up, and a long head is read", async context => {
    const {address} = await proxy(context, (response, count) => {
        if (count === 1) {
            const trickle = setInterval(() => response.write(" "), 100);
            response.on("close", () => clearInterval(trickle));
        } else {
            response.writeContinue();
            response.setHeader("Trace", "x".repeat(50_000)).write(RESULT.slice(0, 9));
            response.end(RESULT.slice(9));
        }
    });
    assert.equal((await pay(new Client(address, {deadlineMs}))).status, "succeeded");
});

/**
 * Starts servers that play members, and pays. They answer payments after some questions about their health; without a role, nothing.
 *
 * @param {import("node:test").TestContext} context
 * @param {string[]} roles
 * @param {number} questions
 * @returns {Promise<string[]>} roles of those that got the payment
 */
async function payAtMembers(context, roles, questions) {
    const paid = [];
    const members = await Promise.all(roles.map(role => {
        let payment;
        return proxy(context, (response, count) => {
            if (role && response.req.method === "POST") {
                paid.push(role);
                payment = response;
            } else if (role) {
                response.end(JSON.stringify({status: "ready", role}));
            }
            if (count > questions) {
                payment?.end(RESULT);
                payment = undefined;
            }
        });
    }));
    assert.equal((await pay(new Client(members.map(member => member.address), {deadlineMs}))).status, "succeeded");
    return paid;
}

test("failover: it goes from a silent node straight to the leader", async context => {
    assert.deepEqual(await payAtMembers(context, ["", "follower", "leader"], 0), ["leader"]);
});

test("failover: a slow leader gets a payment once", async context => {
    assert.deepEqual(await payAtMembers(context, ["leader", "follower"], 6), ["leader"]);
});

test("an answer of a proxy proves nothing", async context => {
    for (const [status, body] of [[503, "upstream reset"], [503, "null"], [400, "{}"], [200, "[]"]]) {
        const {address} = await proxy(context, response => response.writeHead(status).end(body));
        let outcome;
        for (let ms = 100; !outcome?.text.includes(address); ms *= 2) {
            outcome = await pay(new Client(address, {deadlineMs: ms}));
        }
        assert.equal(outcome.status, "unknown", body);
    }
});

test("a call that finds no room for its legs is sent again", async context => {
    const {address, requests} = await proxy(context, (response, _, commands) =>
        response.end(JSON.stringify(commands.map((__, i) => ({result: i < 2 ? "ok" : "legs_exhausted", sequence: 1})))));
    const busy = new Client(address, {deadlineMs});
    assert.deepEqual((await Promise.all([1, 2, 3].map(() => pay(busy)))).map(outcome => outcome.reason), ["ok", "ok", "ok"]);
    assert.deepEqual(requests.map(commands => commands.length), [3, 1]);
});

test("a request that has no room as a whole is split, down to the call that has none", async context => {
    const {address} = await proxy(context, (response, _, commands) => response.end(JSON.stringify(commands.map(() =>
        ({result: commands.some(command => Number(command.amount) === 7) ? "legs_exhausted" : "ok", sequence: 1})))));
    const busy = new Client(address, {deadlineMs});
    const outcomes = await Promise.all([1, 2, 7, 3].map(amount => busy.payOrder({number: `N${amount}`, payer: 1, payee: 2, amount})));
    assert.deepEqual(outcomes.map(outcome => outcome.reason), ["ok", "ok", "legs_exhausted", "ok"]);
});

test("a slow name is looked up once, and delays no deadline", async context => {
    const real = dns.lookup;
    const waiting = [];
    dns.lookup = (host, ...others) => host === "slow.invalid" ? waiting.push(others.at(-1)) : real(host, ...others);
    context.after(() => { dns.lookup = real; });
    const outcomes = await Promise.all([1, 2, 3].map(() => pay(new Client("http://slow.invalid:1", {deadlineMs: 100}))));
    assert.ok(outcomes.every(outcome => outcome.reason === null));
    assert.equal(waiting.length, 1);
    waiting[0](new Error("no such name"));
});

test("no digit is lost", async () => {
    const amount = 2n ** 53n + 1n;
    assert.equal((await pay(client, {credit_account_id: RICH, amount})).answer.amount, amount);
    assert.equal((await client.account(RICH)).available, amount);
    assert.equal((await all(client.statement(RICH)))[0].amount, amount);
    await assert.rejects(pay(client, {amount: 2 ** 53}), /^TypeError: amount: must be an integer below 2\^53 or a BigInt/);
});

test("bad input concerns nobody else", async () => {
    const [good, bad] = [{id: CHANNEL + 50, ledger: CNY, code: 1}, {account_id: CHANNEL + 50}];
    const calls = await Promise.allSettled([good, bad, good, bad, good].map(members => client.execute("open_account", members)));
    assert.deepEqual(calls.map(({value, reason}) => value?.status ?? reason.message), ["succeeded",
        "account_id: is not a field of open_account", "succeeded", "account_id: is not a field of open_account", "succeeded"]);
    for (const [members, rule] of [[{amount: -1}, /^TypeError: amount: must be an integer/], [{reference: undefined}, /reference: is undefined/],
        [{flags: ["linked"]}, /flags: linked/], [{reference: "x".repeat(2_000_000)}, /the command has more than/]]) {
        await assert.rejects(pay(client, members), rule);
    }
    await assert.rejects(all(client.statement(99)), /there is no record/);
});

test("concurrent calls travel together", async () => {
    const responses = "suanpan_http_responses_total{status=\"200\"}";
    const before = await metric(responses);
    const outcomes = await Promise.all(Array.from({length: 1_000}, (_, n) => pay(client, {reference: `TOGETHER-${n}`})));
    assert.deepEqual(new Set(outcomes.map(outcome => outcome.reason)), new Set(["ok"]));
    assert.ok(await metric(responses) - before < 500);
});

test("an overload makes clients wait", async () => {
    const clients = Array.from({length: 4}, () => new Client(NODE, {deadlineMs})); // the node takes one request at a time
    const before = await metric("suanpan_http_overloaded_total");
    while (await metric("suanpan_http_overloaded_total") === before) {
        const outcomes = await Promise.all(clients.map(one => pay(one)));
        assert.ok(outcomes.every(outcome => outcome.status === "succeeded"));
    }
});

test("a missing answer is no failure", async () => {
    const silent = createServer(() => {});
    await new Promise(resolve => silent.listen(0, "127.0.0.1", resolve));
    const lost = new Client(`http://127.0.0.1:${silent.address().port}`, {deadlineMs: 200});
    const unknown = await pay(lost);
    assert.equal(unknown.status, "unknown");
    assert.equal((await lost.pay({reference: "TEA-1", rule: "standard"})).id, "55d6a4b3-0daa-8049-b4e1-71afcc3bd491");
    silent.close();
    const refused = await pay(new Client(`http://127.0.0.1:${silent.address()?.port ?? 1}`, {deadlineMs: 200}));
    assert.equal(refused.status, "not_applied");
    assert.match(refused.text, /ECONNREFUSED/);
    assert.equal((await pay(client, {id: unknown.id})).status, "succeeded");
});

test("a key that must not freeze still pays", async () => {
    const node = http.createServer(async (request, response) => {
        const commands = JSON.parse(Buffer.concat(await request.toArray()));
        const isAllowed = request.headers.authorization === "Bearer K" && commands.every(({op}) => op !== "freeze");
        response.statusCode = isAllowed ? 200 : 403;
        response.end(JSON.stringify(isAllowed ? commands.map(() => ({result: "ok", sequence: 1}))
            : {applied: "no", detail: "the key has too low a role"}));
    });
    await new Promise(resolve => node.listen(0, "127.0.0.1", resolve));
    const keyed = new Client(`http://127.0.0.1:${node.address().port}`, {key: "K", deadlineMs});
    const outcomes = await Promise.all(Array.from({length: 20}, (_, n) => keyed.execute(n === 7 ? "freeze" : "transfer", {id: 1})));
    assert.deepEqual(outcomes.flatMap(({status}, n) => status === "succeeded" ? [] : [n]), [7]);
    assert.deepEqual([outcomes[7].status, outcomes[7].text], ["not_applied", "the key has too low a role"]);
    node.close();
    node.closeAllConnections();
});

test("a retry at a read-only node stays unknown", async () => {
    const node = http.createServer(async (request, response) => {
        await request.toArray();
        response.statusCode = 503;
        response.end(JSON.stringify({type: "urn:problem:suanpan:read_only", applied: "no", detail: "read-only"}));
    });
    await new Promise(resolve => node.listen(0, "127.0.0.1", resolve));
    let outcome;
    for (let ms = 100; ms < deadlineMs && !outcome?.text.includes("read-only"); ms *= 2) {
        outcome = await new Client(`http://127.0.0.1:${node.address().port}`, {deadlineMs: ms}).execute("transfer", {id: 1});
    }
    node.close();
    node.closeAllConnections();
    assert.equal(outcome.status, "unknown");
});

test("the types have every method", () => {
    const types = readFileSync(new URL("suanpan.d.mts", import.meta.url), "utf8");
    for (const method of Object.getOwnPropertyNames(Client.prototype)) {
        assert.ok(types.includes(` ${method}(`), method);
    }
});

// Connections break all the time, and the node is killed and started again. Each order is sent twice.
test("each order is paid once", async () => {
    const unsteady = new Client([UNSTEADY, UNSTEADY], {deadlineMs});
    const [orders, money] = [600, 400];
    await pay(unsteady, {credit_account_id: SHOP, amount: money});
    const statuses = [];
    const payers = Array.from({length: 16}, async () => {
        while (statuses.length < 2 * orders) {
            const n = statuses.push(null) - 1;
            const sale = {reference: order(100 + (n >> 1)), debit_account_id: SHOP, credit_account_id: FEES};
            statuses[n] = (await pay(unsteady, sale)).status;
        }
    });
    let isPaying = true;
    const end = Promise.all(payers).then(() => { isPaying = false; });
    while (isPaying) {
        const rows = (await all(unsteady.statement(FEES))).map(row => row.id);
        assert.equal(new Set(rows).size, rows.length);
    }
    await end;
    const [first, second] = [0, 1].map(half => statuses.filter((_, n) => n % 2 === half));
    assert.deepEqual(first, second);
    assert.equal(first.filter(status => status === "succeeded").length, money);
    assert.equal(first.filter(status => status === "declined").length, orders - money);
    assert.equal((await all(unsteady.statement(SHOP))).filter(row => row.debit_account_id === SHOP).length, money);
});
