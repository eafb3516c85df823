@import dev.muster.manager.dashboard.form.ScheduleWords
@import dev.muster.manager.dashboard.view.Query
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.volume.VolumeCopies
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param VolumeCopies copies
@param String name
@param boolean hasActions
!{var may = frame.may(UserRole.OPERATOR);}
!{var where = copies.id().equals(name) || copies.home().isEmpty() ? "" : "of the data on " + copies.home();}
!{var settings = "/volumes/" + Query.encoded(name) + "/settings";}
<section class="section">
  @template.heading(title = "Copies", note = where)
  <div class="stack">
    @if(copies.standby().isPresent() && !copies.old().contains(copies.standby().get()))
      !{var standby = copies.standby().get();}
      <p>
        ${standby.node()} has a standby copy from @template.age(age = standby.at()) ago.
        @if(!copies.standbyUpdated())
          <b>It is no longer updated.</b> <a href="${settings}">Settings…</a>
        @endif
      </p>
    @endif
    @for(var old : copies.old())
      <p>
        ${old.node()} has an old copy from @template.age(age = old.at()) ago, set aside for a day.
        @if(may)
          !{var dialog = "old-" + old.at().at().toEpochMilli() + copies.id().substring(name.length());}
          <button class="plain" data-dialog="${dialog}">Use it…</button>
        @endif
      </p>
    @endfor
    @for(var gap : copies.gaps())
      <p>@template.status(mark = Mark.WARN, text = gap)</p>
    @endfor
    @if(copies.schedule().isEmpty())
      <p class="muted">No backups are scheduled. <a href="${settings}">Back up regularly…</a></p>
    @else
      <p>Backup schedule: ${ScheduleWords.of(copies.schedule())} (UTC). <a href="${settings}">Change…</a></p>
    @endif
    @if(hasActions)
      @template.fixes(frame = frame, fixes = copies.actions(), ranked = !copies.ways().isEmpty())
    @endif
    @if(!copies.backups().isEmpty())
      @template.table(head = @`
        <th>Backup</th>
        <th>Made on</th>
        <th class="num">Size</th>
        <th><span class="sr-only">Action</span></th>
      `, rows = @`
        @for(var backup : copies.backups())
          <tr>
            <th scope="row">@template.clock(time = backup.at())</th>
            <td data-label="Made on">${backup.node()}</td>
            <td class="num" data-label="Size">${backup.size()}</td>
            <td class="num">@if(may && copies.offers().restore())
              <button class="plain" data-dialog="restore${copies.id().substring(name.length())}"
                      data-backup="${backup.at().at().toString()}">Restore this…</button>
            @endif</td>
          </tr>
        @endfor
      `)
    @endif
  </div>
</section>
@if(!copies.operations().isEmpty())
  <section class="section">
    @template.heading(title = "Operations", note = where)
    @template.table(head = @`
      <th>What</th>
      <th>State</th>
      <th>Since</th>
      <th><span class="sr-only">Action</span></th>
    `, rows = @`
      @for(var operation : copies.operations())
        <tr>
          <th scope="row">${operation.title()}</th>
          <td class="wide">@template.status(mark = operation.mark(), text = operation.status())</td>
          <td data-label="Since">@template.age(age = operation.since())</td>
          <td class="num">@if(may && operation.cancellable())
            <button class="plain" data-dialog="cancel-${operation.id()}">Cancel…</button>
          @endif</td>
        </tr>
      @endfor
    `)
  </section>
@endif
@if(may)
  @template.volumeDialogs(copies = copies, name = name)
@endif
