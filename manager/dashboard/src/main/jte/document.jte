@param String provider
@param String style
@param String morph
@param String script
@param String logs
@param String forms
@param String invited
<!doctype html>
<html lang="en" data-provider="${provider}">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>Muster</title>
  <link rel="icon" id="icon" href="data:,">
  <link rel="stylesheet" href="${style}">
  <link rel="stylesheet" href="${style.replace("muster.css", "sign-in.css")}">
  <script src="${morph}" defer></script>
  <script src="${logs}" type="module"></script>
  <script src="${forms}" type="module"></script>
  <script src="${invited}" type="module"></script>
  <script src="${script}" type="module"></script>
</head>
<body><noscript>This dashboard needs JavaScript.</noscript></body>
</html>
