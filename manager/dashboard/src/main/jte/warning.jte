@param String text
@if(!text.isEmpty())
  @template.notice(text = @`@template.message(text = text)`)
@endif
