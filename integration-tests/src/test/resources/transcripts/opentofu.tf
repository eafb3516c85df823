terraform {
  required_providers {
    # The name under which conda-forge files kreuzwerker's provider.
    docker = { source = "registry.terraform.io/hashicorp/docker" }
  }
}

variable "replicas" { default = 1 }

resource "docker_image" "nginx" {
  name         = "nginx:alpine"
  keep_locally = true
}

resource "docker_network" "app" { name = "tofu-app" }

resource "docker_network" "fixed" {
  name     = "tofu-fixed"
  driver   = "bridge"
  internal = true
  ipam_config {
    subnet  = "10.203.0.0/24"
    gateway = "10.203.0.1"
  }
}

resource "docker_volume" "data" { name = "tofu-data" }

resource "docker_container" "web" {
  name  = "tofu-web"
  image = docker_image.nginx.image_id
  networks_advanced {
    name    = docker_network.app.name
    aliases = ["www"]
  }
  networks_advanced {
    name         = docker_network.fixed.name
    ipv4_address = "10.203.0.9"
  }
  volumes {
    volume_name    = docker_volume.data.name
    container_path = "/data"
  }
  ports {
    internal = 80
    external = 18093
  }
}

resource "docker_service" "site" {
  name = "tofu-site"
  task_spec {
    container_spec { image = docker_image.nginx.repo_digest }
  }
  mode {
    replicated { replicas = var.replicas }
  }
}
