@param String style
@param String terminalStyle
@param String script
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>Shell · Muster</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${style}">
  <link rel="stylesheet" href="${terminalStyle}">
  <script src="${script}" type="module"></script>
</head>
<body class="shell">
  <header class="toolbar">
    <h1>
      Shell
      <span id="about" hidden>
        in <a id="service" target="_blank"></a>
        <span class="muted">
          on <a id="node" target="_blank"></a>, task <a id="task" class="mono" target="_blank"></a>
        </span>
      </span>
    </h1>
    <p role="status"><i id="mark" class="mark run"></i><span id="state">Connecting …</span></p>
    <form id="again" class="toolbar" hidden>
      <label id="other" hidden>Command <input id="command" autocomplete="off" spellcheck="false"></label>
      <button class="primary">Connect again</button>
    </form>
  </header>
  <main id="screen">
    <div id="terminal"></div>
  </main>
</body>
</html>
