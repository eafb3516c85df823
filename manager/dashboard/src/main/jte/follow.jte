@import dev.muster.manager.dashboard.view.stack.FollowView
@param FollowView view
!{var source = view.source();}
!{var files = view.follows() ? String.join("\n", source.getFilesList()) : "";}
<dialog id="follow" aria-labelledby="follow-h">
  <h2 id="follow-h">${view.follows() ? "Change the repository of " + view.stack() : "Follow a repository"}</h2>
  <p>Each new commit is deployed. Anyone who can push to the branch has the rights of an operator.</p>
  <form data-path="/do/follow-stack" data-follow>
    <div class="fields">
      @if(view.stack().isEmpty())
        <label class="field full"><span>Name of the stack</span><input name="stack" required></label>
      @else
        <input type="hidden" name="stack" value="${view.stack()}">
      @endif
      <label class="field full">
        <span>Address of the repository</span>
        <input name="url" value="${source.getUrl()}" placeholder="https://HOST/PATH or USER@HOST:PATH" required>
      </label>
      <label class="field">
        <span>Branch or tag</span>
        <input name="branch" value="${source.getBranch()}" placeholder="the default branch">
      </label>
      <label class="field">
        <span>Secret with credentials</span>
        <input name="credentials" value="${source.getCredentials()}" placeholder="none needed" list="git-secrets"
               autocomplete="off">
        <datalist id="git-secrets">
          @for(var secret : view.secrets())<option value="${secret}"></option>@endfor
        </datalist>
      </label>
      <small>
        A private repository needs a secret with <code>USER:TOKEN</code>, or with an SSH key and the host keys.
        <a href="/secrets" target="_blank">Create one in a new tab</a>
      </small>
      <label class="field">
        <span>Stack files, one path per line</span>
        <textarea name="files" rows="2" placeholder="deploy/stack.yml" spellcheck="false" required>
${files}</textarea>
      </label>
      <label class="field">
        <span>${view.variables().isEmpty() ? "Variables" : "New or changed variables"}, one per line</span>
        <textarea name="variables" rows="2" placeholder="NAME=VALUE" spellcheck="false" autocomplete="off">
</textarea>
      </label>
      @if(!view.variables().isEmpty())
        <p>
          <small>Stored variables keep their values.</small>
          @for(var name : view.variables())
            <label class="check"><input type="checkbox" name="unset.${name}" value="1"> Remove ${name}</label>
          @endfor
        </p>
      @endif
      <label class="check">
        <input type="checkbox" name="prune" value="1" checked="${source.getPrune()}">
        Remove everything that is no longer in the files, except volumes
      </label>
      <label class="check">
        <input type="checkbox" name="no-resolve-image" value="1" checked="${source.getNoResolveImage()}">
        Do not ask registries for digests
      </label>
    </div>
    <p class="error" role="alert" hidden></p>
    <div class="actions">
      <button type="button" data-close>Cancel <kbd>Esc</kbd></button>
      <button class="primary" data-plan-button>Show the changes</button>
    </div>
    <div class="stack" data-plan tabindex="-1" hidden></div>
  </form>
</dialog>
