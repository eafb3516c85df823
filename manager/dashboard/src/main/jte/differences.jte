@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.List
@param List<PlanView.Field> fields
<dl class="diff in-words">
  @for(var field : fields.stream().flatMap(one -> one.inWords().stream()).toList())
    !{var parts = field.nameParts();}
    <dt>${parts.getFirst()}@for(var part : parts.subList(1, parts.size()))<wbr>${part}@endfor</dt>
    <dd>
      @if(!field.before().isEmpty())
        <del>${field.before()}</del> →
      @endif
      <ins>${field.after().isEmpty() ? "removed" : field.after()}</ins>
    </dd>
  @endfor
</dl>
