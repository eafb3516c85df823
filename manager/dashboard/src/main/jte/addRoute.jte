@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.RouteTargets
@import dev.muster.rpc.UserRole
@param Frame frame
@param RouteTargets targets
@param String css
<%-- With several services, it opens the dialog of routeTargets.jte. --%>
@template.action(
  frame = frame,
  role = UserRole.OPERATOR,
  text = "Add a route",
  href = targets.names().size() == 1 ? RouteTargets.form(targets.names().getFirst()) : null,
  dialog = "add-route",
  css = css,
  blocked = targets.names().isEmpty() ? "Needs a service" : "")
