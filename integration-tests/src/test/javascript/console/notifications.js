/** The cluster's problems go to a webhook. */
import assert from "node:assert/strict";
import { eventually, fill, main, press, review, search, step } from "./operator.js";
import { messages, RECEIVER } from "./world.js";

step("a receiver is set, and gets a test", async () => {
  await search("Set up notifications");
  const notifications = main.locator("#notifications");
  await fill(notifications, { "Webhook URL": RECEIVER });
  await review(notifications);
  await press("Send a test", notifications);
  await eventually(() => assert.match(messages.join("\n"), /test/i));
});
