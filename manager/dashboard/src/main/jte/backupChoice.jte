@import dev.muster.manager.dashboard.view.volume.VolumeCopies
@param VolumeCopies copies
<label>
  Backup
  <select name="at">
    @for(var backup : copies.backups())
      <option value="${backup.at().at().toString()}" selected="${backup.diverged()}">
        ${backup.at().clock()}, ${backup.diverged() ? "with the missing writes" : backup.size()}
      </option>
    @endfor
  </select>
</label>
