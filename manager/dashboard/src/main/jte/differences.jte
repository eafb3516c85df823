@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.List
@param List<PlanView.Field> fields
<dl class="diff">
  @for(var field : fields)
    <dt>${field.name()}</dt>
    <dd>
      @if(!field.before().isEmpty())
        <del>${field.before()}</del>
      @endif
      @if(!field.after().isEmpty())
        → <ins>${field.after()}</ins>
      @endif
    </dd>
  @endfor
</dl>
