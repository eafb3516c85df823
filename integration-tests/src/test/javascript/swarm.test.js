/**
 * dockerode, Docker's client for Node.js, on a real cluster: a scenario for each group of calls.
 * Runs where `docker` would: DOCKER_HOST names the socket of a manager. Each test removes what it makes.
 */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import Docker from "dockerode";

const PRIVATE_IMAGE = "myregistry.com/api:v2.0";
const SOON_MS = 40_000;

const docker = new Docker({ socketPath: (process.env.DOCKER_HOST ?? "").replace("unix://", "") });

/**
 * The private registry's credentials, as `docker login` has stored them.
 * @returns {Docker.AuthConfigObject}
 */
function credentials() {
  const config = JSON.parse(readFileSync(`${process.env.DOCKER_CONFIG}/config.json`, "utf8"));
  const [username, password] = Buffer.from(config.auths["myregistry.com"].auth, "base64").toString().split(":");
  return { username, password, serveraddress: "myregistry.com" };
}

/**
 * Waits until the condition holds.
 * @param {string} what
 * @param {() => Promise<boolean>} condition
 */
async function eventually(what, condition) {
  const end = Date.now() + SOON_MS;
  while (!(await condition())) {
    assert.ok(Date.now() < end, `not within ${SOON_MS} ms: ${what}`);
    await pause(100);
  }
}

/**
 * How many tasks of a service run.
 * @param {string} service
 */
async function running(service) {
  const filters = JSON.stringify({ service: [service], "desired-state": ["running"] });
  const tasks = await docker.listTasks({ filters });
  return tasks.filter((/** @type {any} */ task) => task.Status.State === "running").length;
}

test("system", async () => {
  assert.equal(String(await docker.ping()), "OK");
  assert.equal((await docker.version()).Os, "linux");
  assert.equal((await docker.info()).Swarm.LocalNodeState, "active");
  assert.ok((await docker.df()).LayersSize > 0);
});

test("the swarm", async () => {
  const swarm = await docker.swarmInspect();
  assert.match(swarm.JoinTokens.Worker, /^SWMTKN-1-/);
  await docker.swarmUpdate({ ...swarm.Spec, version: swarm.Version.Index, rotateManagerToken: true });
  assert.notEqual((await docker.swarmInspect()).JoinTokens.Manager, swarm.JoinTokens.Manager);
});

test("nodes", async () => {
  const [found] = /** @type {any[]} */ (await docker.listNodes({ filters: JSON.stringify({ name: ["node-4"] }) }));
  const node = docker.getNode(found.ID);
  await node.update({ ...found.Spec, Labels: { shelf: "3" }, version: found.Version.Index });
  const labelled = await node.inspect();
  assert.deepEqual(labelled.Spec.Labels, { shelf: "3" });
  await node.update({ ...found.Spec, version: labelled.Version.Index });
});

test("secrets and configs", async () => {
  const Data = Buffer.from("swordfish").toString("base64");
  const secret = docker.getSecret((await docker.createSecret({ Name: "js-word", Labels: {}, Data })).id);
  const config = docker.getConfig((await docker.createConfig({ Name: "js-text", Labels: {}, Data })).id);
  const { Spec, Version } = await secret.inspect();
  await secret.update({ ...Spec, Labels: { of: "node" }, version: Version?.Index });

  const secrets = await docker.listSecrets({ filters: { label: ["of=node"] } });
  assert.deepEqual(
    secrets.map((each) => each.Spec?.Name),
    ["js-word"],
  );
  assert.equal((await config.inspect()).Spec?.Data, Data);

  await secret.remove();
  await config.remove();
  await assert.rejects(secret.inspect(), { statusCode: 404 });
});

test("networks", async () => {
  const made = await docker.createNetwork({ Name: "js-net", Driver: "overlay", Attachable: true });
  assert.equal((await made.inspect()).Scope, "swarm");
  const listed = await docker.listNetworks({ filters: { driver: ["overlay"], name: ["js-net"] } });
  assert.deepEqual(
    listed.map((each) => each.Id),
    [made.id],
  );
  await assert.rejects(docker.createNetwork({ Name: "js-net", Driver: "overlay" }), { statusCode: 409 });
  await made.remove();
});

test("a service with credentials, its tasks, logs and events", async () => {
  const since = Math.floor(Date.now() / 1000);
  const TaskTemplate = {
    ContainerSpec: { Image: PRIVATE_IMAGE, Command: ["sh", "-c", "echo up; exec sleep 3600"], StopGracePeriod: 1e9 },
  };
  const spec = { Name: "js-web", TaskTemplate, Mode: { Replicated: { Replicas: 2 } } };
  // Its type does not know that credentials may come first.
  const service = /** @type {any} */ (docker.getService((await docker.createService(credentials(), spec)).id));
  await eventually("two tasks run", async () => (await running("js-web")) === 2);

  const { Version } = await service.inspect();
  const fewer = { ...spec, Mode: { Replicated: { Replicas: 1 } } };
  await service.update(credentials(), { ...fewer, version: Version.Index });
  await eventually("one task runs", async () => (await running("js-web")) === 1);
  await eventually("its logs", async () => {
    const logs = await service.logs({ stdout: true, stderr: true });
    return String(logs).includes("up\n");
  });
  await service.remove();

  const events = await docker.getEvents({ since, until: since + 3600, filters: { service: ["js-web"] } });
  const actions = new Set();
  for await (const line of events) {
    for (const event of String(line).trim().split("\n")) {
      actions.add(JSON.parse(event).Action);
    }
    if (actions.has("remove")) {
      break;
    }
  }
  assert.deepEqual([...actions], ["create", "update", "remove"]);
});

test("build", async () => {
  const context = mkdtempSync("/tmp/js-build-");
  writeFileSync(`${context}/Dockerfile`, "FROM scratch\nCOPY Dockerfile /\n");
  const messages = await text(await docker.buildImage({ context, src: ["Dockerfile"] }, { t: "js-built" }));
  rmSync(context, { recursive: true });
  const image = docker.getImage("js-built");
  assert.ok(messages.includes(JSON.stringify({ aux: { ID: (await image.inspect()).Id } })), messages);
  await image.remove();
});

test("distribution and credentials", async () => {
  const image = docker.getImage(PRIVATE_IMAGE);
  const found = await image.distribution({ authconfig: credentials() });
  assert.match(found.Descriptor.digest, /^sha256:/);
  assert.equal((await docker.checkAuth(credentials())).Status, "Login Succeeded");
  await assert.rejects(docker.checkAuth({ ...credentials(), password: "wrong" }), { statusCode: 401 });
});
