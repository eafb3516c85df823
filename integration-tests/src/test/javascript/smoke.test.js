/** The dashboard's part of SmokeIT. */
import { test } from "node:test";
import { open, page } from "./day/browser.js";
import { choose } from "./pages.js";

test("an operator finds a service and scales it", async () => {
  await open("/services");
  await page.locator('a[href="/services/shop_web"]').first().click();
  await page.getByRole("heading", { name: "shop_web" }).first().waitFor();
  await choose(page, "Scale…");
  await page.getByRole("spinbutton").fill("2");
  await page.getByRole("button", { name: "Scale", exact: true }).click();
  await page.getByText("shop_web is scaled to 2 tasks.").waitFor();
});
