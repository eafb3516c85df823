@import dev.muster.manager.dashboard.view.form.FormView
@param FormView form
<%-- A poll replaces the form only when the stored settings have changed. Its script then enters the draft again. --%>
<div class="with-plan" data-keep="${form.draft()} ${form.state()}">
  <form id="service-form" class="groups" data-draft="${form.draft()}" data-state="${form.state()}"
        data-plan="${form.planPath()}" autocomplete="off" spellcheck="false">
    @template.fields(fields = form.fields())
    @for(var panel : form.panels())
      @if(!panel.getFirst().common())
        <h2>More settings</h2>
      @endif
      <div class="panel">
        @for(var section : panel)
          <details class="group" id="${section.id()}" open="${section.id().equals(form.open())}">
            <summary>
              <b>${section.title()}</b><span>${section.summary()}</span><small class="edited">Edited</small>
              @template.icon(name = "down")
            </summary>
            @for(var notice : form.noticesOf(section.id()))
              <p class="line tint warn">
                <i class="mark warn"></i><span>${notice.text()}</span> <a href="${notice.link()}">${notice.action()}</a>
              </p>
            @endfor
            @for(var block : section.blocks())
              @template.formBlock(form = form, block = block)
            @endfor
          </details>
        @endfor
      </div>
    @endfor
    <p class="unsaved" hidden><b></b><button class="primary">Review</button></p>
  </form>
  <aside id="form-plan" class="panel" tabindex="-1" aria-labelledby="form-plan-h">
    <header><h2 id="form-plan-h">Plan</h2><span class="muted" role="status"></span></header>
    <p data-notice hidden></p>
    <div data-advice>@template.formAdvice(text = form.advice())</div>
    <div data-answer></div>
    <footer hidden>
      <button type="button" data-discard>Discard</button>
      <button class="primary" form="form-save" data-save disabled>Save</button>
    </footer>
  </aside>
</div>
<div hidden>
  @for(var load : form.loads().entrySet())
    <data data-load="${load.getKey()}" value="${load.getValue().value()}">${load.getValue().text()}</data>
  @endfor
  @for(var kind : form.objects().entrySet())
    @template.suggestions(id = "all-" + kind.getKey(), values = kind.getValue())
  @endfor
  @for(var words : form.suggestions())
    @template.suggestions(id = FormView.listId(words), values = words)
  @endfor
</div>
