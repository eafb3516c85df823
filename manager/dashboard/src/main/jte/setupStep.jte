@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.cluster.SetupStep
@param Frame frame
@param SetupStep step
@param boolean primary = false
<li>
  <i class="mark ${step.done() ? "ok" : "off"}"></i>
  <div><h3>${step.title()}</h3><p>${step.text()}</p></div>
  <div class="actions">
    @if(step.done())
      <p>Done</p>
    @else
      @template.fix(frame = frame, fix = step.button(), css = primary ? "fix primary" : "fix")
    @endif
  </div>
</li>
