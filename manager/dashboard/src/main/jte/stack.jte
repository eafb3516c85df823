@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.chart.Sparkline
@import dev.muster.manager.dashboard.view.stack.StackView
@import dev.muster.rpc.UserRole
@import java.util.Map
@param Frame frame
@param StackView view
@param Map<String, Sparkline> traffic
!{var operator = UserRole.OPERATOR;}
!{var following = view.following();}
!{var trial = view.deploys().onTrial();}
!{var editor = "/stacks/" + view.name() + "/deploy";}
!{gg.jte.Content about = @`
  <span>@template.icon(name = "git") Follows ${following.origin()}</span>
  <span>@template.icon(name = "audit") ${following.checking() ? "A check is due now" : "Checked every minute"}</span>
`;}
@template.frame(
  frame = frame,
  name = view.name(),
  about = following.follows() ? about : null,
  actions = @`
    @if(trial.isPresent())
      <a class="btn primary" href="/services/${trial.get().canary()}">Review the canary</a>
    @elseif(following.follows())
      @template.checkNow(frame = frame, stack = view.name(), css = "primary")
    @else
      @template.action(frame = frame, role = operator, text = "Change and deploy…", href = editor, css = "primary")
    @endif
  `,
  menu = @`
    <a class="btn" href="/services?stack=${view.name()}">List its services</a>
    @if(trial.isPresent() || following.follows())
      @template.action(frame = frame, role = operator, text = "Change and deploy…", href = editor)
    @endif
    @if(view.deploys().previous() > 0)
      <form id="roll-back" data-dialog-from="/do/plan-stack-rollback">
        <input type="hidden" name="stack" value="${view.name()}">
        <input type="hidden" name="to" value="${view.deploys().previous()}">
        @template.action(frame = frame, role = operator, text = "Roll back…")
      </form>
    @endif
    <hr>
    @if(following.follows())
      @if(trial.isPresent())
        @template.checkNow(frame = frame, stack = view.name())
      @endif
      @template.action(frame = frame, role = operator, text = "Change the repository…", dialog = "follow")
      <form data-path="/do/show-webhook">
        <input type="hidden" name="stack" value="${view.name()}">
        @template.action(frame = frame, role = operator, text = "Show the webhook's address")
      </form>
      @template.action(frame = frame, role = operator, text = "Stop following…", dialog = "unfollow")
    @else
      @template.action(frame = frame, role = operator, text = "Follow a repository…", dialog = "follow")
    @endif
    <form data-path="/do/show-stack-key">
      <input type="hidden" name="stack" value="${view.name()}">
      @template.action(frame = frame, role = operator, text = "Show the key for encrypted files")
    </form>
    <hr>
    @template.action(frame = frame, role = operator, text = "Remove…", dialog = "remove", css = "danger")
  `,
  content = @`
    @if(!view.addresses().isEmpty() || !view.targets().names().isEmpty())
      @template.addresses(frame = frame, addresses = view.addresses(), targets = view.targets(), traffic = traffic)
    @endif
    @template.problems(frame = frame, problems = view.problems(), here = "/stacks/" + view.name())
    @template.unsavedChanges(changes = view.unsaved())
    @if(!view.services().isEmpty())
      @template.stackServices(view = view)
    @endif
    @if(!view.data().isEmpty())
      @template.dataAtRisk(frame = frame, data = view.data())
    @endif
    @if(!view.failovers().isEmpty())
      @template.failovers(rows = view.failovers())
    @endif
    @template.deploys(frame = frame, deploys = view.deploys())
    @if(following.follows())
      <section class="section" id="repository">
        @template.heading(title = "Repository", note = "Each new commit is deployed")
        @template.facts(facts = following.facts())
      </section>
    @endif
    @template.stackFiles(view = view, reads = frame.may(operator))
    @template.routeTargets(targets = view.targets())
    @if(frame.may(operator))
      @template.follow(view = following)
      @template.stackDialogs(view = view)
    @endif
  `)
