@param String title
@param String note = ""
<header>
  <h2>${title}</h2>
  @if(!note.isEmpty())
    <p>${note}</p>
  @endif
</header>
