/** The guide's stack file, and the lines that keep what the forms have changed. */
import assert from "node:assert/strict";
import { HOST } from "./world.js";

/** Daily, and twelve hours from now, so that it never adds a backup to this test. */
export const SCHEDULE = `0 ${(new Date().getUTCHours() + 12) % 24} * * *`;

/**
 * @param {string} text
 * @param {[string | RegExp, string][]} replacements each must match
 */
function edited(text, replacements) {
  return replacements.reduce((before, [old, fresh]) => {
    const after = before.replace(old, fresh);
    assert.notEqual(after, before, `the file has no ${old}`);
    return after;
  }, text);
}

const AT_ONCE = "parallelism: 0\n        monitor: 1s";

/** @param {string} guide */
export const withTheFormsChanges = (guide) =>
  edited(guide, [
    [/ {4}ports:\n.*\n.*\n/, ""],
    ["replicas: 3", `replicas: 3\n      labels: { muster.route: ${HOST} }`],
    [/parallelism: 1\s+delay: 10s/, AT_ONCE],
    [
      "replicas: 5",
      `replicas: 2
      labels:
        muster.route: ${HOST}/api,port=8000,strip=true
        muster.canary: tasks=1,traffic=80%`,
    ],
    [/parallelism: 2\s+delay: 10s/, AT_ONCE],
    ["driver: local", `driver: local\n    labels: { muster.backup: "${SCHEDULE}" }`],
  ]);

/**
 * The api then passes its health check, and answers each request for rows with 503.
 * @param {string} file
 */
export const withAWrongDatabase = (file) =>
  edited(file, [["api:v2.0", "api:v2.0\n    environment: { DB_HOST: nowhere }"]]);
