@import dev.muster.api.TaskHealth
@import dev.muster.api.Timestamps
@import dev.muster.manager.text.Age
@import java.time.Instant
@param TaskHealth health
@param Instant now
@if(health.getResultsCount() > 0)
  <ol class="timeline">
    @for(var result : health.getResultsList().reversed())
      !{int code = result.getExitCode();}
      <li>
        @template.clock(time = new Age(Timestamps.instant(result.getStart()), now))
        <i class="mark ${code == 0 ? "ok" : "bad"}"></i>
        <div class="probe">
          ${code == 0 ? "passed" : "failed"}
          <span class="muted">${code < 0 ? "no exit code" : "exit code " + code}, ${result.getMillis()} ms</span>
          @if(!result.getOutput().isBlank())
            <pre class="well">${result.getOutput().strip()}</pre>
          @endif
        </div>
      </li>
    @endfor
  </ol>
@elseif(health.getChecking())
  <p class="muted">There is no result yet.</p>
@else
  <p class="muted">
    There are no results. The task has no health check, or it ended before the first result or before its node's daemon
    last started.
  </p>
@endif
