@import java.util.List
@param List<String> unknown
@if(!unknown.isEmpty())
  <p class="muted">This page does not know ${String.join(", ", unknown)} in its address.</p>
@endif
