@import dev.muster.manager.dashboard.view.service.ServiceView
@param ServiceView view
@template.dialog(
  id = "new-image",
  path = "/do/image",
  title = "Change the image of " + view.health().name(),
  command = "muster service update --image {image} " + view.health().name(),
  button = "Update",
  fields = view.fields(),
  content = @`
    <label>Image <input name="image" value="${view.definition().image()}" autocomplete="off" required></label>
    <p class="muted">The tasks are replaced. An unchanged tag is resolved again.</p>
  `)
