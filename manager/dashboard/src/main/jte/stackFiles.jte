@import dev.muster.manager.dashboard.view.stack.StackView
@import dev.muster.manager.text.Words
@param StackView view
@param boolean reads
<div class="groups">
  <details class="panel group" id="stack-file">
    <summary>
      <b>Stack file</b>
      <span>
        @if(view.deployed().isPresent())
          !{var deployed = view.deployed().get();}
          !{var verb = deployed.edited() ? "changed" : "deployed";}
          ${verb} at ${deployed.at().clock()}${deployed.by().isEmpty() ? "" : " by " + deployed.by()}
        @endif
      </span>
      @template.icon(name = "down")
    </summary>
    <div class="fields">
      @if(view.deployed().isEmpty())
        <p class="muted">No file is stored. The next deploy with muster or in the editor stores its file.</p>
      @elseif(!reads)
        <p class="muted">It can have values of environment variables in it: the role operator may read it.</p>
      @elseif(view.deployed().get().files().isEmpty())
        <p class="muted">The last deploy did not include its file.</p>
      @else
        @for(var file : view.deployed().get().files())
          <h3>${file.getName()}</h3>
          @if(file.getLeftOut().isEmpty())
            @template.numberedLines(text = file.getText())
          @else
            <p class="muted">Not stored, because ${file.getLeftOut()}.</p>
          @endif
        @endfor
      @endif
    </div>
  </details>
  @if(!view.others().isEmpty())
    <details class="panel group" id="resources">
      <summary>
        <b>Networks, secrets and configs</b>
        <span>${Words.few(view.others().stream().map(StackView.Resource::name).toList())}</span>
        @template.icon(name = "down")
      </summary>
      <div class="fields">
        <dl class="diff">
          @for(var resource : view.others())
            <dt>${resource.kind()}</dt>
            <dd>
              <a href="/${resource.kind()}s/${resource.name()}">${resource.name()}</a>
              <span class="muted">${resource.description()}</span>
            </dd>
          @endfor
        </dl>
      </div>
    </details>
  @endif
</div>
