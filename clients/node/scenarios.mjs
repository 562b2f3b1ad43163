// Makes the calls of ../scenarios.table for ScenarioTest: one line of JSON in, one outcome out.

import {createInterface} from "node:readline";
import {Client} from "./suanpan.mjs";

const client = new Client(process.argv[2], {key: process.env.SUANPAN_KEY, deadlineMs: 300_000});

/** @type {(row: any) => Promise<string>} */
async function call({op, ...members}) {
    if (op === "list") {
        return (await client.orders(members.id, {state: members.state, own: true}).next()).done ? "empty" : "done";
    }
    if (op === "find") {
        const order = await client.orderByChannel(members.channel, members.channel_number);
        return order === null ? "empty" : order.number === members.number ? "done" : "other";
    }
    if (op === "account") {
        return await client.account(members.id) ? "done" : "empty";
    }
    if (op === "state") {
        return (await client.order(members.number, {scope: members.scope}))?.state ?? "none";
    }
    const {status, reason} = await client.execute(op, members);
    return `${status} ${reason}`;
}

for await (const line of createInterface({input: process.stdin})) {
    console.log(await call(JSON.parse(line)).catch(error => `error ${error.message}`));
}
