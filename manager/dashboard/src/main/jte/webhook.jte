@param String stack
@param String path
<h2>The webhook of ${stack}</h2>
<p>
  Let your git server send a POST request to it after each push. Anyone with this address can start a check. The audit
  log records that you have seen it.
</p>
@template.command(text = path, link = path)
