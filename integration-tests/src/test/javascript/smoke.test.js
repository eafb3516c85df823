/** The dashboard's part of SmokeIT. */
import assert from "node:assert/strict";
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

test("its live logs go on after an interruption", async () => {
  let sockets = 0;
  await page.routeWebSocket(/follow=1/, (socket) => {
    const server = socket.connectToServer();
    if (++sockets === 1) server.onMessage(() => socket.send(Buffer.from('{"interrupted": "no leader"}\n')));
  });
  await open("/services/shop_web/logs");
  await page.locator("#log li", { hasText: "serving" }).first().waitFor();
  assert.ok(sockets > 1);
});
