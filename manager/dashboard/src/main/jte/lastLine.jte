@param String line
@param String problem
@if(!line.isEmpty())
  Last line: <code>${line}</code>
@elseif(!problem.isEmpty())
  Its logs cannot be read: ${problem}.
@else
  Its log is empty.
@endif
