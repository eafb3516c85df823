@import dev.muster.manager.dashboard.view.PageText
@param String text
<%-- A warning or a refusal of the managers. Its links open a new tab, because a form here may be half done. --%>
!{var shown = PageText.linked(text);}
${shown.text()}
@for(var link : shown.links())
  <a class="leads-on" href="${link.address()}" target="_blank">${link.label()}</a>
@endfor
