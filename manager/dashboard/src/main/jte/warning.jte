@param String text
@if(!text.isEmpty())
  <div class="diagnosis">
    <i class="mark warn"></i>
    <p>${text}</p>
  </div>
@endif
