"""docker-py, Docker's client for Python, on a real cluster: a scenario for each group of calls.

Runs where `docker` would: DOCKER_HOST names the socket of a manager, DOCKER_CONFIG has a registry's credentials.
"""

import io
import time
import unittest
from collections.abc import Callable
from typing import Any

import docker
from docker.types import (
    ConfigReference,
    EndpointSpec,
    IPAMConfig,
    IPAMPool,
    RestartPolicy,
    SecretReference,
    ServiceMode,
    UpdateConfig,
)

PRIVATE_IMAGE = "myregistry.com/api:v2.0"
SOON_SECONDS = 40


def eventually(condition: Callable[[], bool], what: str) -> None:
    """Waits until the condition holds."""
    end = time.monotonic() + SOON_SECONDS
    while not condition():
        if time.monotonic() > end:
            raise AssertionError(f"not within {SOON_SECONDS} s: {what}")
        time.sleep(0.1)


class SwarmTest(unittest.TestCase):
    """Each test removes what it makes."""

    client: Any

    @classmethod
    def setUpClass(cls) -> None:
        cls.client = docker.from_env(version="auto")
        cls.addClassCleanup(cls.client.close)

    def running(self, service: Any) -> list[Any]:
        """The tasks that run as the service is now."""
        current = service.tasks(filters={"desired-state": "running", "_up-to-date": "true"})
        return [task for task in current if task["Status"]["State"] == "running"]

    def test_system(self) -> None:
        self.assertTrue(self.client.ping())
        self.assertEqual(self.client.version()["Os"], "linux")
        self.assertEqual(self.client.info()["Swarm"]["LocalNodeState"], "active")
        self.assertTrue(self.client.info()["Swarm"]["ControlAvailable"])
        self.assertGreater(self.client.df()["LayersSize"], 0)

    def test_swarm(self) -> None:
        swarm = self.client.swarm
        swarm.reload()
        tokens = swarm.attrs["JoinTokens"]
        self.assertTrue(tokens["Worker"].startswith("SWMTKN-1-"))

        swarm.update(rotate_worker_token=True, task_history_retention_limit=4)

        swarm.reload()
        self.assertNotEqual(swarm.attrs["JoinTokens"]["Worker"], tokens["Worker"])
        self.assertEqual(swarm.attrs["JoinTokens"]["Manager"], tokens["Manager"])
        self.assertEqual(swarm.attrs["Spec"]["Orchestration"]["TaskHistoryRetentionLimit"], 4)
        swarm.update(task_history_retention_limit=5)

    def test_nodes(self) -> None:
        workers = self.client.nodes.list(filters={"role": "worker"})
        self.assertEqual([node.attrs["Description"]["Hostname"] for node in workers], ["node-4"])
        node = workers[0]
        spec = node.attrs["Spec"]

        node.update({**spec, "Labels": {"rack": "7"}})

        self.assertEqual(self.client.nodes.get(node.id).attrs["Spec"]["Labels"], {"rack": "7"})
        self.assertEqual([n.id for n in self.client.nodes.list(filters={"node.label": "rack=7"})], [node.id])
        node.reload()
        node.update(spec)

    def test_secrets(self) -> None:
        secret = self.client.secrets.create(name="py-word", data=b"swordfish", labels={"of": "python"})
        self.addCleanup(secret.remove)

        found = self.client.secrets.list(filters={"label": "of=python"})

        self.assertEqual([s.name for s in found], ["py-word"])
        self.assertNotIn("Data", found[0].attrs["Spec"])
        with self.assertRaises(docker.errors.APIError) as refused:
            self.client.secrets.create(name="py-word", data=b"other")
        self.assertEqual(refused.exception.status_code, 409)

    def test_configs(self) -> None:
        config = self.client.configs.create(name="py-text", data=b"hello", labels={"of": "python"})
        self.addCleanup(config.remove)

        self.assertEqual(self.client.configs.get(config.id).attrs["Spec"]["Data"], "aGVsbG8=")
        self.assertEqual([c.name for c in self.client.configs.list(filters={"name": "py-t"})], ["py-text"])
        with self.assertRaises(docker.errors.NotFound):
            self.client.configs.get("py-nothing")

    def test_networks(self) -> None:
        ipam = IPAMConfig(pool_configs=[IPAMPool(subnet="10.71.0.0/24", gateway="10.71.0.1")])
        network = self.client.networks.create(
            "py-net", driver="overlay", attachable=True, ipam=ipam, labels={"of": "python"}
        )

        self.assertEqual([n.name for n in self.client.networks.list(names=["py-net"])], ["py-net"])
        network.reload()
        self.assertEqual(network.attrs["Scope"], "swarm")
        self.assertEqual(network.attrs["IPAM"]["Config"], [{"Subnet": "10.71.0.0/24", "Gateway": "10.71.0.1"}])
        with self.assertRaises(docker.errors.NotFound):
            network.connect("no-container")
        pruned = self.client.networks.prune(filters={"label": "of=python"})
        self.assertEqual(pruned["NetworksDeleted"], ["py-net"])
        with self.assertRaises(docker.errors.NotFound):
            network.reload()

    def test_services(self) -> None:
        secret = self.client.secrets.create(name="py-key", data=b"open sesame")
        self.addCleanup(secret.remove)
        config = self.client.configs.create(name="py-motd", data=b"good morning")
        self.addCleanup(config.remove)
        network = self.client.networks.create("py-mesh", driver="overlay")
        self.addCleanup(network.remove)
        since = int(time.time())
        service = self.client.services.create(
            "busybox",
            "sh",
            args=["-c", "cat /run/secrets/key /motd; echo; exec sleep 3600"],
            name="py-web",
            env=["COLOUR=red"],
            labels={"of": "python"},
            mode=ServiceMode("replicated", 2),
            networks=["py-mesh"],
            endpoint_spec=EndpointSpec(mode="vip"),
            secrets=[SecretReference(secret.id, "py-key", "key")],
            configs=[ConfigReference(config.id, "py-motd", "/motd")],
            restart_policy=RestartPolicy("any", delay=1_000_000_000),
            update_config=UpdateConfig(parallelism=0, monitor=1_000_000_000),
            stop_grace_period=1_000_000_000,
        )
        eventually(lambda: len(self.running(service)) == 2, "two tasks run")
        eventually(lambda: b"".join(service.logs(stdout=True)).count(b"open sesamegood morning") == 2, "both say it")

        self.assertTrue(service.scale(3))
        eventually(lambda: len(self.running(service)) == 3, "three tasks run")
        service.reload()
        service.update(env=["COLOUR=blue"])
        service.reload()
        self.assertEqual(service.attrs["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"], ["COLOUR=blue"])
        self.assertEqual(service.attrs["Spec"]["Mode"], {"Replicated": {"Replicas": 3}})
        eventually(lambda: len(self.running(service)) == 3, "three new tasks run")
        self.assertEqual([s.name for s in self.client.services.list(filters={"label": "of=python"})], ["py-web"])

        service.remove()

        def actions() -> set[str]:
            until = int(time.time()) + 1
            events = self.client.events(since=since, until=until, filters={"service": "py-web"}, decode=True)
            return {event["Action"] for event in events}

        eventually(lambda: "remove" in actions(), "the service is removed")
        self.assertEqual(actions(), {"create", "update", "remove"})

    def test_build_and_commit(self) -> None:
        built, _ = self.client.images.build(fileobj=io.BytesIO(b"FROM busybox\nENV A=1 B=1"), tag="py-built")
        self.addCleanup(self.client.images.remove, built.id)
        self.assertEqual(built.tags, ["py-built:latest"])
        container = self.client.containers.create("py-built", "true")
        self.addCleanup(container.remove)
        committed = container.commit(conf={"Env": ["B=2"]})
        self.addCleanup(self.client.images.remove, committed.id)
        self.assertEqual(committed.attrs["Config"]["Env"][-2:], ["A=1", "B=2"])

    def test_private_registry(self) -> None:
        data = self.client.images.get_registry_data(PRIVATE_IMAGE)
        self.assertTrue(data.id.startswith("sha256:"))
        self.assertTrue(data.has_platform("linux/" + self.client.version()["Arch"]))
        service = self.client.services.create(PRIVATE_IMAGE, "sleep", args=["3600"], name="py-private")
        self.addCleanup(service.remove)
        eventually(lambda: len(self.running(service)) == 1, "the task has its image")


if __name__ == "__main__":
    unittest.main()
