@import gg.jte.Content
@param Content text
<div class="diagnosis">
  <i class="mark warn"></i>
  <p>${text}</p>
</div>
