@param String style
@param String script
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>Shell · Muster</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${style}">
  <script src="${script}" type="module"></script>
</head>
<body>
  <main>
    <h1 id="task">Shell</h1>
    <div id="terminal"></div>
  </main>
</body>
</html>
