@import gg.jte.Content
@param Content head
@param Content rows
@param String css = "responsive"
<div class="flush">
  <table class="${css}">
    <thead>
      <tr>${head}</tr>
    </thead>
    <tbody>${rows}</tbody>
  </table>
</div>
