@import gg.jte.Content
@import java.util.Map
@param String id
@param String path
@param String title
@param String command
@param String button
@param Map<String, String> fields = java.util.Map.of()
@param Content content = null
<dialog id="${id}" aria-labelledby="${id}-h">
  <h2 id="${id}-h">${title}</h2>
  <form data-path="${path}">
    @template.fields(fields = fields)
    @if(content != null)
      ${content}
    @endif
    @if(!command.isEmpty())
      @template.command(text = command, pattern = command)
    @endif
    <p class="error" role="alert" hidden></p>
    <div class="actions">
      <button type="button" data-close autofocus>Cancel <kbd>Esc</kbd></button>
      <button class="primary">${button}</button>
    </div>
  </form>
</dialog>
