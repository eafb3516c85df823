/** The stack's published ports give way to routes with a certificate. */
import assert from "node:assert/strict";
import { dialog, eventually, fill, follow, group, main, plan, press, review, save, search, step } from "./operator.js";
import { ACME, HOST, request, rows, write } from "./world.js";

/** @param {string} service */
async function addRoute(service) {
  await search("myapp");
  await press("Add a route");
  await follow(service, dialog);
  return group("routes");
}

/** The guide waits ten seconds between tasks. */
async function updateAtOnce() {
  await fill(await group("release"), { "Tasks at a time": "", "Update delay": "", "Watch new tasks for": "1s" });
}

step("the form of a route leads to the settings for certificates", async () => {
  await follow("Set up certificates", await addRoute("myapp_web"));
  const certificates = main.locator("#certificates");
  await fill(certificates, { "Email address": "admin@routes.test", "ACME directory": ACME.url });
  await certificates.getByText("Root certificate, external account").click();
  await certificates.getByLabel("Root certificate of the directory").fill(ACME.serverRoot);
  await review(certificates);
});

step("a route replaces the published ports, and answers with a certificate of the CA", async () => {
  const routes = await addRoute("myapp_web");
  await fill(routes, { Host: HOST });
  await plan.getByText("port 80 cannot be both published").waitFor();
  await follow("Change the ports of myapp_web", routes);
  for (const name of ["port 80:80", "port 443:443"]) await press("Remove", main.getByRole("group", { name }));
  await updateAtOnce();
  await plan.locator("[data-part=file] ins", { hasText: `muster.route: ${HOST}` }).waitFor();
  await save("/services/myapp_web");

  await eventually(rows);
  await write("through nginx");
  assert.equal((await request("/", { plain: true })).status, 308);
});

step("the api gets a route of its own, on which its requests are counted", async () => {
  const routes = await addRoute("myapp_api");
  await fill(routes, { Host: HOST, Path: "/api", Port: "8000" });
  await routes.getByText("More options").click();
  await routes.locator("[name$=strip]").selectOption("true");
  await updateAtOnce();
  await fill(await group("scaling"), { Replicas: "2" });
  await save("/services/myapp_api");

  // The api answers with its version. Through nginx, this path would not reach it.
  await eventually(async () => assert.match((await request("/api")).body, / v?2\.0\n$/));
  await main.getByText("myapp_api is healthy.").waitFor();
  assert.deepEqual(await rows(), ["through nginx"]);
});
