@param String safer
@if(!safer.isEmpty())
  <p><strong>There is a safer way.</strong> ${safer}</p>
@endif
@template.confirmation(label = "Type the volume's name")
