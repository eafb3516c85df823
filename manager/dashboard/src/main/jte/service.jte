@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.Mark
@import dev.muster.manager.dashboard.view.ServiceView
@import dev.muster.rpc.UserRole
@param Frame frame
@param ServiceView view
@template.frame(frame = frame, crumb = @`@if(!view.stack().isEmpty())<a href="/stacks/${view.stack()}">${view.stack()}</a> / @endif${view.health().name()}`, acts = @`@template.serviceActs(view = view, may = frame.may(UserRole.RESPONDER), mayChange = frame.may(UserRole.OPERATOR))`, content = @`
@if(view.why().isPresent())
<section class="part">
  <header><h2>Why</h2><p>${view.why().get().where()}</p></header>
  <div class="stack">
    <div class="diag"><i class="m bad"></i><p><b>${view.why().get().what()}</b>@if(!view.why().get().hint().isEmpty())<br>
    <span class="soft">${view.why().get().hint()}</span>@endif</p></div>
    <ol class="well lines last" id="why" data-lines="/lines?tail=10&amp;task=${view.why().get().task()}" aria-label="Last lines of the task that failed"></ol>
  </div>
</section>
@endif
@if(view.update().isPresent())
<section class="part">
  <header><h2>${view.update().get().noun().equals("rollback") ? "Rollback" : "Update"}</h2><p>${view.update().get().since()}</p></header>
  <div class="stack">
    @if(view.update().get().paused())<div class="diag"><i class="m warn"></i><p><b>${view.update().get().message()}</b></p></div>@endif
    <ol class="slots">
      @for(var slot : view.update().get().slots())<li><i class="m ${slot.mark().css()}"></i>${slot.name()} <span class="soft">${slot.word()}</span></li>@endfor
    </ol>
    <p>${view.update().get().progress()}. <span class="soft">${view.update().get().rule()}</span></p>
  </div>
</section>
@endif
<section class="part">
  <header><h2>Tasks</h2><p>trouble first</p></header>
  <table class="fold">
    <thead><tr><th>Slot</th><th>State</th><th>Version</th><th>Node</th><th>Address</th><th class="num">Age</th><th class="num">CPU</th><th class="num">Memory</th><th>Before</th></tr></thead>
    <tbody>
    @for(var place : view.places())
      @if(place.now().isPresent())
      <tr><th scope="row" data-l="Slot">${place.name()}</th><td><i class="m ${place.now().get().mark().css()}"></i><span>${place.now().get().says()}</span>@if(frame.may(UserRole.OPERATOR) && place.now().get().mark() == Mark.OK) <a class="soft" href="/shell/${place.now().get().id()}" target="_blank" aria-label="Shell in slot ${place.name()}">Shell</a>@endif</td><td data-l="Version" title="${place.now().get().image()}">${place.now().get().version()}</td><td data-l="Node">@if(!place.now().get().node().isEmpty())<a href="/nodes/${place.now().get().node()}">${place.now().get().node()}</a>@endif</td><td class="mono" data-l="Address">${place.now().get().address()}</td><td class="num" data-l="Age">@template.age(age = place.now().get().age())</td><td class="num" data-l="CPU">${place.now().get().cpu()}</td><td class="num" data-l="Memory">${place.now().get().memory()}</td><td data-l="Before"><span class="${place.isTrouble() ? null : "soft"}">${place.summary()}</span></td></tr>
      @else
      <tr><th scope="row" data-l="Slot">${place.name()}</th><td class="wide" colspan="7"><i class="m off"></i><span>nothing runs there</span></td><td data-l="Before">${place.summary()}</td></tr>
      @endif
      @if(place.isTrouble() && !place.former().isEmpty())
      <tr class="was"><td></td><td colspan="8" class="wide"><ol class="lines">
        @for(var task : place.former())<li><time datetime="${task.end().exact()}">${task.end().clock()}</time><span>${task.how()} <span class="soft">${task.where()}</span></span></li>@endfor
      </ol></td></tr>
      @endif
    @endfor
    </tbody>
  </table>
</section>
@if(view.more() > 0)<section class="part"><header></header><p class="soft">${view.more()} more slots are not shown</p></section>@endif
@if(!view.use().charts().isEmpty())
<section class="part">
  <header><h2>Use</h2><p>of each task in the last 15 minutes@if(view.use().left() > 0), of those that use most@endif</p></header>
  <div class="charts">@for(var chart : view.use().charts())@template.chart(chart = chart)@endfor</div>
</section>
@endif
<section class="part">
  <header><h2>Revisions</h2></header>
  <table class="revs fold">
    <tbody>
    @for(var revision : view.revisions())
      <tr><th scope="row">${revision.number()}@if(revision.current()) <span class="soft">now</span>@endif</th><td class="one"><time datetime="${revision.made().exact()}">${revision.made().clock()}</time>@if(!revision.by().isEmpty()) <span class="soft">by ${revision.by()}</span>@endif</td><td class="wide">@if(revision.fields().isEmpty())<span class="soft">${revision.number() == 1 ? "created" : "the revision that it replaced is not kept"}</span>@else@template.differences(fields = revision.fields())@endif</td><td>@if(!revision.current())<button class="plain" data-ask="to${revision.number()}" disabled="${!frame.may(UserRole.RESPONDER)}">Back to ${revision.number()}…</button>@endif</td></tr>
    @endfor
    </tbody>
  </table>
</section>
@if(frame.may(UserRole.RESPONDER))
@for(var revision : view.revisions())@if(!revision.current())
@template.act(id = "to" + revision.number(), path = "/do/rollback", title = "Go back to revision " + revision.number() + " and replace " + view.health().running() + " tasks?", command = "muster service rollback --to " + revision.number() + " " + view.health().name(), button = "Back to " + revision.number(), fields = revision.back(), content = @`<p>Its tasks become as they were at ${revision.made().clock()}. The number of tasks stays.</p>`)
@endif@endfor
@endif
@if(!view.timeline().events().isEmpty())
<section class="part">
  <header><h2>Timeline</h2></header>
  <ol class="time">
  @for(var event : view.timeline().events())
    <li class="${event.revision() ? "rev" : null}"><time datetime="${event.at().exact()}">${event.at().clock()}</time>@if(event.revision())<span></span>@else<i class="m ${event.mark().css()}"></i>@endif<span>${event.says()} <span class="soft">${event.more()}</span></span></li>
  @endfor
  </ol>
</section>
@endif
@template.definition(view = view, may = frame.may(UserRole.OPERATOR))
@if(frame.may(UserRole.RESPONDER))@template.serviceDialogs(view = view)@endif
`)
