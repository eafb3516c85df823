@param String value
<code>${value.isEmpty() ? "(empty)" : value}</code>
