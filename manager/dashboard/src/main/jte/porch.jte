@import dev.muster.manager.dashboard.PlaceholderPage
@param PlaceholderPage porch
@param String style
@param String path
@param String seconds
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta http-equiv="refresh" content="${seconds}">
  <title>${porch.reason().sentence()} · Muster</title>
  <link rel="icon" href="data:,">
  <link rel="stylesheet" href="${style}">
</head>
<body>
  <main id="main">
    <header class="say">
      <i class="m warn"></i>
      <div>
        <h1>${porch.reason().sentence()}</h1>
        <p>${porch.reason().advice()}</p>
      </div>
    </header>
    <section class="part">
      @template.heading(title = "What to do")
      <div class="steps">
        <div>
          <div class="cmd"><code>${porch.reason().command()}</code></div>
          @if(!porch.more().isEmpty())
            <p>${porch.more()}</p>
          @endif
        </div>
      </div>
    </section>
    @if(!porch.others().isEmpty())
      <section class="part">
        @template.heading(title = "Other managers")
        <ul>
          @for(var other : porch.others())
            <li><a href="${other.address()}${path}">${other.name()}</a></li>
          @endfor
        </ul>
      </section>
    @endif
  </main>
</body>
</html>
