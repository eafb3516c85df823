/** What is on a node's disk, and how to add a node. Nothing is removed: other tests need the images. */
import { test } from "node:test";
import { open, page } from "./browser.js";

test("a node's page lists its disk, and previews a clean-up", async () => {
  await open("/nodes/node-1");
  await page.locator("#contents").getByText("free on the disk").waitFor();
  await page.getByRole("button", { name: "Clean up…" }).click();
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("heading", { name: /(Remove .*|nothing to remove) from node-1/ }).waitFor();
});

test("the page Nodes has the commands that add a node", async () => {
  await open("/nodes");
  await page.getByRole("button", { name: "Add a node…" }).click();
  await page.getByLabel("Host", { exact: true }).fill("root@elm");
  await page.getByText("muster node add root@elm").waitFor();
  await page.getByRole("button", { name: "Show the join commands…" }).click();
  await page.getByText("muster swarm join --token").first().waitFor();
});
