@import dev.muster.host.SizeText
@import dev.muster.api.TaskFile
@import dev.muster.api.TaskFileRequest
@import dev.muster.api.Timestamps
@import dev.muster.manager.text.Age
@import dev.muster.manager.dashboard.view.task.TaskFilesView
@import java.time.Instant
@param TaskFileRequest request
@param TaskFile file
@param Instant now
@if(!file.getWithheld().isEmpty())
  <p>This file cannot be read here. ${file.getWithheld()}</p>
@elseif(!file.getDirectory())
  <p class="actions">
    <button class="primary" data-task-download="${TaskFilesView.download(request)}">Download</button>
    <span class="muted">${SizeText.onDisk(file.getSize())}</span>
    <span class="error" role="alert"></span>
  </p>
  @if(!file.hasContent())
    <p class="muted">It is not shown here, because it is large or is not text.</p>
  @elseif(!file.getContent().isEmpty())
    <pre class="well" tabindex="0"><code>${file.getContent().toStringUtf8()}</code></pre>
  @endif
  @template.command(text = TaskFilesView.command(request))
@elseif(file.getEntryCount() == 0)
  <p class="muted">The directory is empty.</p>
@else
  @template.table(head = @`
    <th>Name</th>
    <th class="num">Size</th>
    <th>Mode</th>
    <th>Changed</th>
  `, rows = @`
    @for(var entry : file.getEntriesList())
      !{var mode = TaskFilesView.mode(entry);}
      <tr>
        <td class="wide">
          <a href="${TaskFilesView.address(request, entry)}">${entry.getName()}${mode.startsWith("d") ? "/" : ""}</a>
          @if(!entry.getLinkTarget().isEmpty())
            <span class="muted">→ ${entry.getLinkTarget()}</span>
          @endif
        </td>
        <td class="num">@if(mode.startsWith("-"))${SizeText.onDisk(entry.getSize())}@endif</td>
        <td class="mono nowrap">${mode}</td>
        <td>@template.clock(time = new Age(Timestamps.instant(entry.getModified()), now))</td>
      </tr>
    @endfor
  `)
  @if(file.getPages() > 1)
    !{var address = TaskFilesView.address(request.getTaskId(), request.getPath());}
    <p class="actions">
      @if(file.getPage() > 1)
        <a class="btn" href="${address}&amp;page=${file.getPage() - 1}">Back</a>
      @endif
      <span class="muted">page ${file.getPage()} of ${file.getPages()}, ${file.getEntryCount()} entries</span>
      @if(file.getPage() < file.getPages())
        <a class="btn" href="${address}&amp;page=${file.getPage() + 1}">More</a>
      @endif
    </p>
  @endif
  @if(file.getIncomplete())
    <p class="muted">The directory has more entries than these. To open another one, put its path into the address.</p>
  @endif
@endif
