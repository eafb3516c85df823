@param String text
@if(!text.isEmpty())
  @template.notice(text = @`${text}`)
@endif
