@import java.util.List
@param List<String> unknown
@if(!unknown.isEmpty())
  <p class="muted">This page ignores ${String.join(", ", unknown)} in its URL.</p>
@endif
