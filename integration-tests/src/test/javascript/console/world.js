/** What is outside the cluster: the shop's clients, a receiver of notifications, and the servers of ConsoleIT. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { site } from "../day/browser.js";

/** @param {string} name */
const variable = (name) => process.env[name] ?? assert.fail(`${name} is not set`);
/** @param {string} name */
const file = (name) => readFileSync(variable(name), "utf8").trim();

export const HOST = "shop.routes.test";
export const REGISTRY_PASSWORD = file("REGISTRY_PASSWORD_FILE");
export const ACME = { url: variable("ACME_URL"), serverRoot: file("ACME_SERVER_ROOT_FILE") };
export const BACKUP_TARGET = `rest:http://${variable("OUTSIDE_ADDRESS")}:8000/shop`;
const ROOT = file("ACME_ROOT_FILE");

/**
 * Sends a request for HOST to the manager's address. HTTPS trusts only the root of the ACME server's certificates.
 * @param {string} path
 * @param {{ body?: string, plain?: boolean }} options a body makes it a POST
 */
export async function request(path, { body, plain = false } = {}) {
  const sent = (plain ? http : https).request({
    host: new URL(site).hostname,
    servername: HOST,
    headers: { host: HOST },
    ca: ROOT,
    path,
    method: body ? "POST" : "GET",
    agent: false,
    signal: AbortSignal.timeout(30_000),
  });
  const [answer] = /** @type {[http.IncomingMessage]} */ (await once(sent.end(body), "response"));
  return { status: answer.statusCode, body: await text(answer) };
}

/** The rows in the shop's database. */
export async function rows() {
  const answer = await request("/api/rows");
  assert.equal(answer.status, 200, answer.body);
  return /** @type {{ body: string }[]} */ (JSON.parse(answer.body)).map((row) => row.body);
}

/** @param {string} row */
export async function write(row) {
  const answer = await request("/api/rows", { body: row });
  assert.equal(answer.status, 201, answer.body);
}

/**
 * The texts of all notifications so far.
 * @type {string[]}
 */
export const messages = [];
const receiver = http.createServer(async (message, answer) => {
  messages.push(JSON.parse(await text(message)).text);
  answer.writeHead(200, { connection: "close" }).end();
});
await once(receiver.listen(8001).unref(), "listening");
export const RECEIVER = `http://${variable("OUTSIDE_ADDRESS")}:8001/hook`;
