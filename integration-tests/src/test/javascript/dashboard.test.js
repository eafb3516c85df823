/**
 * The dashboard in a real browser, as an operator uses it. DASHBOARD_LINK is what `muster dashboard` printed; the cluster has the
 * services `web`, which runs with the volume `notes`, `book`, whose two tasks have written 1501 lines each, `crash`, which fails,
 * `slow`, whose updates take an hour, and `lost`, which no node fits, and a volume `spare` that nothing uses.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";
import { AXE_OPTIONS, choose, inspectPages, POLL, VIEWPORT, WIDTHS } from "./pages.js";

const link = process.env.DASHBOARD_LINK ?? "";
const site = new URL(link).origin;

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {import("playwright-core").BrowserContext} */
let context;
/** @type {import("playwright-core").Page} */
let page;
/** @type {string[]} */
const complaints = [];

/** @param {string} address */
async function open(address) {
  await page.goto(site + address);
  await page.waitForSelector("#live", { state: "attached" });
}

before(async () => {
  browser = await chromium.launch({
    executablePath: "/usr/bin/chromium",
    args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"],
  });
  context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: VIEWPORT, reducedMotion: "reduce" });
  page = await context.newPage();
  page.setDefaultTimeout(30_000);
  page.on("console", (message) => {
    if (message.type() === "error" && !/ 40[0149] /.test(message.text())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
});

after(async () => await browser?.close());

test("nobody sees the cluster without a link, and a link is good once", async () => {
  await page.goto(`${site}/services/web`);
  await page.getByRole("heading", { name: "Sign in to this cluster." }).waitFor();
  await page.goto("about:blank");
  await page.goto(link);
  await page.waitForSelector("#live");
  assert.ok(!page.url().includes("login"));

  const other = await (await browser.newContext({ ignoreHTTPSErrors: true })).newPage();
  await other.goto(link);
  await other.getByText("has been used").waitFor();
  await other.context().close();
});

test("the overview says what is wrong, and why", async () => {
  await open("/");
  await page.getByText("node.labels.disk==ssd").waitFor();
  await page.getByText("exit code 1").first().waitFor();
  await page.locator(".last-line").getByText("PAYMENTS_URL is not set").waitFor();
  await page.getByRole("button", { name: "Label a node…" }).click();
  await page.getByRole("dialog", { name: "label disk=ssd" }).getByRole("button", { name: "node-1" }).waitFor();
  await page.keyboard.press("Escape");
  assert.match(await page.locator("h1").innerText(), /^(lost|crash) is down: /);
});

test("a failing service shows the last lines of its task", async () => {
  await open("/services/crash");
  await page.locator("#last-lines").getByText("PAYMENTS_URL is not set").first().waitFor();
});

test("the charts share one cursor, and follow the range", async () => {
  await open("/services/web?range=15m");
  await page.locator(".plot canvas").nth(1).waitFor();
  await page.locator(".charts").press("ArrowLeft");
  await page
    .locator(".charts time")
    .nth(1)
    .getByText(/\d\d:\d\d/)
    .waitFor();
  await page.getByRole("link", { name: "24 h" }).click();
  await page.getByRole("img", { name: "CPU per task in the last 24 hours" }).locator("canvas").waitFor();
});

test("a service is scaled by keyboard alone, and the page follows", async () => {
  await open("/services/web");
  await page.getByLabel("More actions").press("Enter");
  await page.getByRole("button", { name: "Scale…" }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("spinbutton").focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.type("3");
  await page.keyboard.press("Enter");
  await page.getByText("web is scaled to 3 tasks.").waitFor();
  await open("/services");
  await page.getByRole("row", { name: /web/ }).getByText("3 / 3").waitFor();
});

test("a stack file is deployed after a look at what it changes", async () => {
  await open("/deploy");
  await page.getByLabel("Name of the stack").fill("shop");
  await page.getByLabel("File", { exact: true }).fill("services:\n  cart:\n    imag: busybox");
  await page.getByRole("button", { name: "Show the changes" }).click();
  await page.getByText("Line 3").waitFor();
  await page.getByLabel("File", { exact: true }).fill("services:\n  cart:\n    image: busybox\n    command: sleep 1h");
  await page.getByRole("button", { name: "Show the changes" }).click();
  await page.getByText("shop_cart").waitFor();
  await page.locator("#plan:focus").waitFor();
  const shown = await page.getByRole("heading", { name: "Changes", exact: true }).boundingBox();
  assert.ok(shown && shown.y >= 0 && shown.y < (page.viewportSize()?.height ?? 0), "the preview is in sight");
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await page.waitForURL(/stacks\/shop$/);
  await page.getByRole("link", { name: "Change and deploy…" }).waitFor();
  await page.getByRole("link", { name: "shop_cart", exact: true }).first().waitFor();
  await page.getByText("Stack file", { exact: true }).click();
  await page.getByText("command: sleep 1h").first().waitFor();
});

test("a variable keeps its value, and a preview that is out of date is renewed", async () => {
  const deploy = page.getByRole("button", { name: "Deploy", exact: true });
  const file = page.getByLabel("File", { exact: true });
  const password = page.getByLabel("PASSWORD", { exact: true });
  await open("/stacks/shop/deploy");
  await file.fill(`${await page.locator("#files [name=file]").inputValue()}\n    environment: [PASSWORD=$PASSWORD]`);
  await password.fill("first");
  await deploy.click();
  await page.getByRole("link", { name: "Change and deploy…" }).click();
  await page.getByRole("button", { name: "Show the changes" }).click();
  await page.getByRole("heading", { name: "This changes nothing." }).waitFor();
  await password.fill("second");
  await page.getByRole("heading", { name: "This changes 1 object" }).waitFor();

  const colleague = await context.newPage();
  await colleague.goto(`${site}/services/shop_cart/settings#resources`);
  await colleague.getByLabel("Memory limit").fill("64M");
  await colleague.getByRole("button", { name: "Save 1 change" }).click();
  await colleague.getByText("shop_cart is changed.").waitFor();
  await page.getByText("shop was changed or removed after you began this draft").waitFor();
  await page.locator("#plan").getByText("64M").waitFor();

  // A restart leaves the file alone, so only the deploy finds out.
  await colleague.goto(`${site}/services/shop_cart`);
  await choose(colleague, "Restart…");
  await colleague.getByRole("button", { name: "Restart", exact: true }).click();
  await colleague.locator(".toast", { hasText: "shop_cart" }).waitFor();
  await colleague.close();
  await deploy.click();
  await page.getByText("the stack shop was changed by root since the preview").waitFor();
  await deploy.click();
  await page.waitForURL(/stacks\/shop$/);
});

test("an update is paused, and goes on", async () => {
  await open("/services/slow");
  await choose(page, "Restart…");
  await page.getByRole("button", { name: "Restart", exact: true }).click();
  await page.getByRole("button", { name: "Pause the update" }).click();
  await page.getByRole("button", { name: "Resume the update…" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Resume" }).click();
  await page.getByText("The update of slow is resumed.").waitFor();
});

test("a value of the environment is shown when it is asked for", async () => {
  await open("/services/web/settings#environment");
  await page.getByRole("button", { name: "Add a variable" }).click();
  await page.getByLabel("Name", { exact: true }).fill("LEVEL");
  await page.getByLabel("Value", { exact: true }).fill("debug");
  await page.locator("#form-plan summary", { hasText: "Command" }).click();
  await page.getByText("muster service update --env-add LEVEL=debug web", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Save 1 change" }).click();
  await page.getByText("web is changed.").waitFor();
  await open("/services/web/releases#definition");
  await page.getByRole("button", { name: "Show the value" }).click();
  await page.getByText("debug", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Roll back to 1…" }).waitFor();
});

test("scaling to 0 asks first, and the label of the rollback follows while it has the focus", async () => {
  await open("/services/lost/releases");
  await choose(page, "Scale…");
  assert.equal(await page.getByRole("spinbutton").inputValue(), "1");
  await page.getByRole("spinbutton").fill("0");
  await page.getByRole("dialog").getByLabel("Yes, stop all of its tasks").check();
  await page.getByRole("button", { name: "Scale", exact: true }).click();
  await page.getByText("Scaled from 1 to 0").waitFor();
  await page.getByLabel("More actions").click();
  await page.getByRole("button", { name: "Roll back to 1 task…" }).focus();
  const colleague = await context.newPage();
  await colleague.goto(page.url());
  await choose(colleague, "Roll back to 1 task…");
  await colleague.getByRole("button", { name: "Roll back", exact: true }).click();
  await colleague.getByText("Scaled from 0 to 1").waitFor();
  await colleague.close();
  await page.locator("#back :focus", { hasText: "Roll back to 0 tasks…" }).waitFor();
});

test("services are found by their state, and several are restarted at once", async () => {
  await open("/services");
  await page.getByLabel("State").selectOption("failing");
  await page.getByRole("row", { name: /web/ }).waitFor({ state: "detached" });
  assert.match(page.url(), /state=failing/);
  await page.getByLabel("Select lost").check();
  await page.getByLabel("Select crash").check();
  await page.getByRole("button", { name: "Restart selected…" }).click();
  await page.getByRole("button", { name: "Restart", exact: true }).click();
  await page.getByText(/being restarted/).waitFor();
});

/**
 * Types a command, and waits for a line of its answer. A failure says what the window shows instead.
 * @param {import("playwright-core").Page} shell
 * @param {string} command
 * @param {RegExp} answer
 * @returns {Promise<string[]>} the groups of the match
 */
async function ask(shell, command, answer) {
  await shell.keyboard.type(`${command}\n`);
  const line = await shell
    .locator(".xterm-rows > div", { hasText: answer })
    .innerText()
    .catch(async (error) => {
      const shown = await shell.locator("#state, .xterm-rows").allInnerTexts();
      throw Object.assign(error, { message: `no ${answer} in: ${shown.join(" ").replace(/\s+/g, " ")}` });
    });
  return answer.exec(line) ?? [line];
}

test("twenty shells run at once while pages load, and end with their windows", async () => {
  // Not web: its update is still replacing tasks.
  await open("/services/book/tasks");
  const [shell] = await Promise.all([
    context.waitForEvent("page"),
    page.getByRole("link", { name: "Shell" }).first().click(),
  ]);
  await shell.locator(".xterm-rows").getByText("#").first().waitFor();
  await ask(shell, "echo $((6 * 7))", /^42\s*$/);
  assert.match(await shell.title(), /^book\.\d on node-\d · \w{12} · Shell$/);

  // Eighteen more without a window, which costs much more than its socket, and the twentieth in a window again.
  await shell.evaluate(async () => {
    const script = /** @type {HTMLScriptElement} */ (document.querySelector("script")).src;
    const { connect } = await import(new URL("socket.js", script).href);
    const start = async () => {
      const socket = await connect(location.pathname.replace("/shell/", "/terminal/"));
      socket.send('{"rows": 24, "columns": 80}');
      await new Promise((resolve, reject) => {
        socket.onmessage = (/** @type {MessageEvent} */ { data }) => typeof data !== "string" && resolve(data);
        socket.onclose = () => reject(new Error("a shell has ended"));
      });
    };
    await Promise.all(Array.from({ length: 18 }, start));
  });
  const last = await context.newPage();
  await last.setViewportSize({ width: 700, height: 900 });
  await last.goto(shell.url());
  await last.locator(".xterm-rows").getByText("#").first().waitFor();
  await open("/nodes");
  const rows = await last.locator(".xterm-rows > div").count();
  const seen = await ask(
    last,
    "echo size $(stty size) shells $(ps | grep -c ' sh$').",
    /size (\d+) \d+ shells (\d+)\./,
  );
  assert.equal(Number(seen[1]), rows);
  assert.ok(Number(seen[2]) >= 20, seen[0]);

  await shell.keyboard.type("exit 3\n");
  await shell.getByText("Ended with exit code 3.").waitFor();
  await shell.getByRole("button", { name: "Connect again" }).click();
  await shell.getByText("Connected", { exact: true }).waitFor();
  await shell.close();
  await ask(last, "until [ $(ps | grep -c ' sh$') -le 5 ]; do sleep 1; done; echo $((1 * 1)) left", /^1 left/);
  await last.close();
});

test("logs of all tasks are read together, as they come", async () => {
  await open("/logs?service=web");
  await page.locator("#log .task", { hasText: "web.1" }).first().waitFor();
  await page.locator("#log .task", { hasText: "web.3" }).first().waitFor();
  const lines = await page.locator("#log li").count();
  await page.waitForFunction((before) => document.querySelectorAll("#log li").length > before, lines, POLL);
});

test("a config is replaced, and shows what is in it", async () => {
  await open("/configs");
  await page.getByRole("button", { name: "Create a config…" }).click();
  await page.getByLabel("Name").fill("app.conf");
  await page.getByLabel("Content").fill("workers 2");
  await page.getByText("muster config create app.conf FILE").waitFor();
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await page
    .getByRole("row", { name: /app.conf/ })
    .getByRole("button", { name: "Replace…" })
    .click();
  await page.getByRole("dialog").getByLabel("Content").fill("workers 4");
  await page.getByRole("button", { name: "Replace", exact: true }).click();
  await page.getByText("app.conf is replaced.").waitFor();
  await open("/configs/app.conf");
  await page.locator("pre", { hasText: "workers 4" }).waitFor();
});

test("a volume's data goes from its node, by its typed name", async () => {
  await open("/volumes/spare");
  await page.getByRole("button", { name: "Size" }).click();
  await page.getByRole("heading", { name: /spare on node-\d has [\d.]+k?B/ }).waitFor();
  await page.keyboard.press("Escape");
  await choose(page, "Remove…");
  await page.getByLabel("Type the volume's name").fill("notes");
  await page.getByRole("button", { name: "Delete the data" }).click();
  await page.getByText("Nothing was removed").waitFor();
  await page.getByLabel("Type the volume's name").fill("spare");
  await page.getByRole("button", { name: "Delete the data" }).click();
  await page.getByText("The volume spare is removed").waitFor();
});

test("a drain says from the list what becomes of each task", async () => {
  await open("/nodes");
  await page
    .getByRole("row", { name: /node-4/ })
    .getByRole("button", { name: "Drain…" })
    .click();
  await page.getByRole("dialog").getByText("muster node update --availability drain node-4").waitFor();
  await page.keyboard.press("Escape");
});

test("somebody is invited by a link, chooses a password, changes it, and is signed out by an admin", async () => {
  await open("/users");
  await page.getByRole("button", { name: "Add a user…" }).click();
  await page.getByRole("textbox", { name: "Name" }).fill("eve");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  const invitation = await page.locator("[data-link]").innerText();
  await page.keyboard.press("Escape");
  const other = await browser.newContext({ ignoreHTTPSErrors: true });
  const theirs = await other.newPage();
  await theirs.goto(invitation);
  await theirs.getByLabel(/Password/).fill("battery horse correct");
  await theirs.getByRole("button", { name: "Sign in" }).click();
  await theirs.getByRole("link", { name: "eve viewer" }).waitFor();

  await theirs.goto(`${site}/account`);
  await theirs.getByRole("button", { name: "Change password…" }).click();
  await theirs.getByLabel("Current password").fill("battery horse correct");
  await theirs.getByLabel("New password", { exact: true }).fill("staple horse correct");
  await theirs.getByLabel("New password again").fill("staple horse correct");
  await theirs.getByRole("button", { name: "Change", exact: true }).click();
  await theirs.getByText("Your password is changed.").waitFor();
  await theirs.waitForFunction(() => [...document.querySelectorAll("input")].every((one) => !/horse/.test(one.value)));
  await theirs.reload();
  await theirs.getByText("this one").waitFor();

  await open("/users/eve");
  await page.getByRole("button", { name: "End", exact: true }).click();
  await theirs.getByRole("heading", { name: "Sign in to this cluster." }).waitFor();
  await other.close();
});

test("a search shows where lines have the text, and how their task ended", async () => {
  await open("/logs");
  await page.getByRole("button", { name: "Add a filter" }).click();
  await page.getByLabel("Service", { exact: true }).fill("crash");
  await page.keyboard.press("Enter");
  await page.getByLabel("Remove service crash").waitFor();
  await page.keyboard.press("/");
  await page.keyboard.type("payments_u.l");
  await page.keyboard.press("Enter");
  await page.locator("#log-state").getByText("No line with “payments_u.l”.").waitFor();
  await page.getByLabel("Text to find").fill("/payments_u.l/");
  await page.keyboard.press("Enter");
  await page.locator("#log mark", { hasText: "PAYMENTS_URL" }).first().waitFor();
  await page.locator("#log li", { hasText: "ended with exit code 1" }).first().waitFor();
  assert.match(await page.locator("#log-state").innerText(), /^\d+ lines? with \/payments_u.l\/\./);
  assert.match(page.url(), /q=.*&service=crash/);

  await page.getByLabel("Text to find").fill("/a(b/");
  await page.keyboard.press("Enter");
  await page.getByText("Missing closing ) at character 2 of the pattern.").waitFor();
});

test("who scrolls up reads older lines, each once and in order, and goes on at the end", async () => {
  await open("/services/book/logs");
  // The first request for older lines is interrupted, and the list stays at its top: no scroll event follows.
  await page.route(/before=/, (route) => route.fulfill({ body: '{"interrupted": "no leader"}\n' }), { times: 1 });
  const pages = page.locator("#log li", { hasText: "page" });
  await page.locator("#log .a1", { hasText: "last" }).first().waitFor();
  assert.equal(await pages.count(), 500);
  const lines = page.locator("#log [data-place]");
  for (let shown = 500; shown < 3002; shown = await lines.count()) {
    await page.locator("#log").evaluate((list) => list.scrollTo(0, 0));
    await page.waitForFunction((count) => document.querySelectorAll("#log [data-place]").length > count, shown, POLL);
  }
  await page.locator("#log-state").getByText("Paused. New lines wait.").waitFor();
  for (const task of ["book.1", "book.2"]) {
    const texts = await page
      .locator("#log")
      .evaluate(
        (list, name) =>
          [...list.querySelectorAll("[data-place]")]
            .filter((line) => line.querySelector(".task")?.textContent === name)
            .map((line) => line.lastElementChild?.textContent),
        task,
      );
    assert.deepEqual(texts, [...Array.from({ length: 1500 }, (_, i) => `page ${i + 1}`), "last page"], task);
  }
  await page.keyboard.press("Space");
  await page.locator("#log-state").getByText("New lines appear here.").waitFor();
});

test("logs can be downloaded, and shown without times", async () => {
  await open("/logs?service=book&node=node-1&node=node-2&node=node-3&node=node-4&q=page+1499");
  await page.locator("#log-state").getByText("2 lines with “page 1499”.").waitFor();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Download" }).click(),
  ]);
  const text = readFileSync(await file.path(), "utf8");
  assert.match(text, /^20\S+Z book\.[12] \| page 1496\n/);
  assert.equal(text.match(/\| page 1499\n/g)?.length, 2);
  await page.getByLabel("Times").uncheck();
  await page.waitForURL(/times=off/);
  await page.locator("#log time").first().waitFor({ state: "hidden" });
});

test("filters are in the address, and back goes back", async () => {
  await open("/services");
  await page.keyboard.press("/");
  await page.keyboard.type("cra");
  await page.waitForURL(/q=cra/);
  await page.getByRole("link", { name: "crash" }).click();
  await page.waitForURL(/services\/crash/);
  await page.goBack();
  await page.waitForURL(/q=cra/);
});

test("a viewer signs in with a password, and sees what the role allows", async () => {
  const other = await browser.newContext({ ignoreHTTPSErrors: true });
  const theirs = await other.newPage();
  await theirs.goto(`${site}/services/web/tasks`);
  await theirs.getByLabel("Name").fill("ann");
  await theirs.getByLabel("Password").fill("not the password");
  await theirs.getByRole("button", { name: "Sign in" }).click();
  await theirs.getByText("the name or the password is wrong").waitFor();
  await theirs.getByLabel("Name").fill("ann");
  await theirs.getByLabel("Password").fill("correct horse battery");
  await theirs.getByRole("button", { name: "Sign in" }).click();
  await theirs.getByRole("link", { name: "ann viewer" }).waitFor();
  await theirs.getByLabel("More actions").click();
  assert.ok(await theirs.getByRole("button", { name: "Scale…" }).isDisabled());
  assert.equal(await theirs.getByRole("link", { name: "Shell" }).count(), 0);
  await other.close();
});

test("eight tabs that are open at once all follow the cluster", async () => {
  const tabs = await Promise.all(Array.from({ length: 8 }, () => context.newPage()));
  await Promise.all(tabs.map((tab) => tab.goto(`${site}/`)));
  await Promise.all(tabs.map((tab) => tab.waitForSelector("#live")));
  const times = await Promise.all(tabs.map((tab) => tab.locator(".clock time").getAttribute("datetime")));
  await Promise.all(
    tabs.map((tab, i) =>
      tab.waitForFunction(
        (time) => document.querySelector(".clock time")?.getAttribute("datetime") !== time,
        times[i],
        POLL,
      ),
    ),
  );
  await Promise.all(tabs.map((tab) => tab.close()));
});

/** @type {ReturnType<typeof inspectPages> | undefined} */
let inspection;

/** @param {string | number} variant a colour scheme or a width */
async function problemsIn(variant) {
  inspection ??= inspectPages(page, site);
  return (await inspection)[variant];
}

for (const [scheme] of AXE_OPTIONS) {
  test(`every page is for everybody, ${scheme}`, async () => assert.deepEqual(await problemsIn(scheme), []));
}

for (const width of WIDTHS) {
  test(`no page is wider than a window of ${width} pixels`, async () => assert.deepEqual(await problemsIn(width), []));
}

test("the browser has nothing to complain about", () => {
  assert.deepEqual(complaints, []);
});
