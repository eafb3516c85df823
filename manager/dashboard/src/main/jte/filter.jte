@param String filter
@param String what
<form class="toolbar" role="search">
  <input type="search" id="filter" name="q" value="${filter}" placeholder="${what}" aria-label="Filter">
  <kbd>/</kbd>
</form>
