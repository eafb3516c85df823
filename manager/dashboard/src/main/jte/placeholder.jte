@import dev.muster.manager.dashboard.PlaceholderPage
@param PlaceholderPage page
@param String style
@param String path
@param String seconds
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta http-equiv="refresh" content="${seconds}">
  <title>${page.reason().sentence()} · Muster</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${style}">
</head>
<body>
  <main id="main">
    <header class="summary">
      <div class="sentence"><i class="mark warn"></i><h1>${page.reason().sentence()}</h1></div>
      <p>${page.reason().advice()}</p>
    </header>
    <section class="section">
      @template.heading(title = "What to do")
      <div class="steps">
        <div>
          <div class="cmd"><code>${page.reason().command()}</code></div>
          @if(!page.more().isEmpty())
            <p>${page.more()}</p>
          @endif
        </div>
      </div>
    </section>
    @if(!page.others().isEmpty())
      <section class="section">
        @template.heading(title = "Other managers")
        <ul>
          @for(var other : page.others())
            <li><a href="${other.address()}${path}">${other.name()}</a></li>
          @endfor
        </ul>
      </section>
    @endif
  </main>
</body>
</html>
