@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceFormView
@param Frame frame
@param ServiceFormView view
!{var back = view.name().isEmpty() ? "/services" : "/services/" + view.name();}
@template.frame(
  frame = frame,
  crumb = @`<li>Settings</li>`,
  content = @`
    <form id="service-form" data-keep="${view.fields().getOrDefault("id", "new")}" autocomplete="off"
          data-plan="${view.name().isEmpty() ? "/do/plan-service" : "/do/plan-change"}" spellcheck="false">
      @template.fields(fields = view.fields())
      @template.warning(text = view.undone())
      @if(!view.stack().isEmpty() && view.undone().isEmpty())
        @template.notice(text = @`
          The next deploy of the stack ${view.stack()} undoes what you change here.
          <a href="/stacks/${view.stack()}/deploy">Edit the stack's file</a> for a change that lasts.
        `)
      @endif
      @for(var section : view.sections())
        <section class="section" id="${section.id()}">
          @template.heading(title = section.title(), note = section.note())
          <div class="parts">
            @for(var list : section.lists())
              <div class="rows">
                @for(var row : list.rows())
                  @template.serviceRow(view = view, row = row, noun = list.noun())
                @endfor
                <template>
                  @template.serviceRow(view = view, row = list.blank(), noun = list.noun())
                </template>
                <button type="button" data-add-row="${list.blank().name()}"
                        disabled="${!view.may(list.blank().name())}">Add a ${list.noun()}</button>
                @if(list.more() > 0)
                  <p class="muted">${list.more()} more are not shown, and stay as they are.</p>
                @endif
              </div>
            @endfor
            @if(!section.inputs().isEmpty())
              <div class="inputs">
                @for(var input : section.inputs())
                  @template.serviceInput(view = view, input = input)
                @endfor
              </div>
            @endif
          </div>
        </section>
      @endfor
      <div class="actions submit">
        <button class="primary" disabled="${!view.may("image")}">Show the plan…</button>
        <button type="button" data-discard hidden>Discard my changes</button>
        <p class="error" role="alert"></p>
      </div>
    </form>
    @for(var kind : view.objects().entrySet())
      @template.suggestions(id = "all-" + kind.getKey(), values = kind.getValue())
    @endfor
  `)
