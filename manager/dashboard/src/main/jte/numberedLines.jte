@param String text
<div class="editor readonly">
  <ol>
    @for(var line : text.stripTrailing().split("\\R", -1))
      <li>${line}</li>
    @endfor
  </ol>
</div>
