@import dev.muster.api.label.IngressLabel
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.node.NodeView
@param Frame frame
@param NodeView view
<section class="section" id="settings">
  @template.heading(title = "Settings")
  <div class="stack">
    @for(var input : view.settings())
      !{var id = "setting-" + input.name();}
      <div class="actions">
        <p>
          <b>${input.label()}: ${input.word(input.value())}.</b> <span class="muted">${input.style().help()}.</span>
        </p>
        @template.action(frame = frame, role = IngressLabel.LABEL.role(), text = "Change…", dialog = id)
      </div>
      @if(frame.may(IngressLabel.LABEL.role()))
        @template.dialog(
          id = id,
          path = "/do/node-setting",
          title = input.label() + " on " + view.name(),
          command = "muster node update --label-add " + input.name() + "={" + input.name() + "} " + view.reference(),
          button = "Save",
          fields = view.actions().fields(),
          content = @`
            <label>
              ${input.style().help()}
              @if(input.choices().isEmpty())
                <input name="${input.name()}" value="${input.value()}" placeholder="${input.hint()}">
              @else
                <select name="${input.name()}">
                  @for(var choice : input.offered())
                    <option value="${choice}" selected="${choice.equals(input.value())}">${input.word(choice)}</option>
                  @endfor
                </select>
              @endif
            </label>
            @if(input.name().equals(IngressLabel.LABEL.key()))
              <p>
                With no, clients that use this node's address no longer reach routes or ports published in ingress mode.
                Its tasks keep running, and get clients through other nodes.
              </p>
            @endif
          `)
      @endif
    @endfor
  </div>
</section>
