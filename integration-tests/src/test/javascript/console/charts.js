/** The charts get a step only after it has ended, so they come last. */
import assert from "node:assert/strict";
import { follow, main, search, step } from "./operator.js";

step("the charts have the canary's errors, and the mark of its deploy", async () => {
  await search("myapp_api");
  const charts = main.locator("#charts");
  await follow("15 min", charts);
  await charts.getByRole("img", { name: /^Error rate in the last 15 minutes\..*Rolled back: .*100%/ }).waitFor();
  const mark = charts.locator("footer [data-at]", { hasText: /deployed at .*, rolled back at / });
  const revision = await mark.getByRole("link").innerText();
  assert.match(revision, /^rev \d+$/);
  // Of marks that are close together, only one shows its label.
  await charts.locator(".plot").first().getByText(revision).waitFor({ state: "attached" });
});
