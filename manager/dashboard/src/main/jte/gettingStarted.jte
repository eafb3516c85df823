@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.cluster.SetupStep
@import dev.muster.rpc.UserRole
@import java.util.List
@param Frame frame
@param List<SetupStep> steps
@param boolean primary
!{var account = !frame.hasAccounts() && frame.may(UserRole.ADMIN);}
@if(account || !steps.isEmpty())
  <section class="section" id="next-steps">
    @template.heading(title = "Next steps")
    <ol class="problems flush">
      @if(account)
        <li id="first-account">
          <i class="mark off"></i>
          <div>
            <h3>Your account</h3>
            <p>Nobody has an account yet. With one, you sign in on every manager without a link.</p>
          </div>
          <div class="actions">
            <button class="fix ${primary ? "primary" : ""}" data-dialog="account">Create an account…</button>
          </div>
        </li>
      @endif
      @for(var step : steps)
        !{var first = primary && !account && step.equals(steps.getFirst());}
        @template.setupStep(frame = frame, step = step, primary = first)
      @endfor
    </ol>
  </section>
@endif
@if(account)
  @template.firstAccount()
@endif
