/** The cluster's problems go to a webhook, also while a receiver of email fails. */
import assert from "node:assert/strict";
import { dialog, eventually, fill, main, press, review, search, step } from "./operator.js";
import { messages, RECEIVER } from "./world.js";

step("a receiver is set, and gets a test", async () => {
  await search("Set up notifications");
  const notifications = main.locator("#notifications");
  const webhook = notifications.locator("[data-path='/do/notifications']");
  await fill(webhook, { "Webhook URL": RECEIVER });
  await review(webhook);
  await press("Send a test", notifications);
  await eventually(() => assert.match(messages.join("\n"), /test/i));
});

step("a colleague adds a receiver of email, and an unsaved edit stays", async () => {
  const webhook = main.locator("[data-path='/do/notifications']");
  await fill(webhook, { "Webhook URL": "http://unsaved.example/" });

  const colleague = await main.page().context().newPage();
  await colleague.goto(main.page().url());
  const email = colleague.locator("[data-path='/do/email-receiver']");
  await email.getByText("Send notifications by email").click();
  // The webhook's server knows no TLS.
  await fill(email, { "Mail server": new URL(RECEIVER).host, Sender: "a@example.com", Recipients: "b@example.com" });
  await press(/^Review /, email);
  await press("Save", colleague.getByRole("dialog"));
  await colleague.getByRole("button", { name: "Remove email…" }).waitFor();
  await colleague.close();

  await webhook.getByText("The settings have changed meanwhile").waitFor();
  assert.equal(await webhook.getByLabel("Webhook URL").inputValue(), "http://unsaved.example/");
  await press("Discard", webhook);
});

step("a receiver of email that fails is named, and is removed", async () => {
  const notifications = main.locator("#notifications");
  await notifications.getByText("Not delivered to email").waitFor();
  await press("Remove email…", notifications);
  await press("Remove", dialog);
  await notifications.getByText("Sent to notify", { exact: true }).waitFor();
});
